// The servers and HTTP callers that surround a program under test.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/text/text_template.h"
#include "model/scenario/terms.h"

namespace odradek::kafka {

// An entry of `services`. It runs like a program with one instance, but starts before the programs
// and outlives them. The schema registry is part of the model, and runs from the start.
struct ServiceSpec {
    enum class Type : std::uint8_t { command, postgresql, redis, mariadb, schema_registry };

    Type type{Type::command};
    std::string ready;  // Part of a printed line. Empty: it is ready once its port listens.
    std::string files;
    // The rest applies only to databases.
    std::string schema;
    std::string database{"app"};
    std::string user{"app"};
    std::vector<std::string> arguments;

    bool is_database() const { return type != Type::command && type != Type::schema_registry; }
    bool operator==(ServiceSpec const&) const = default;
};

// Record or request headers, in the order of the file. No value means null.
using HeaderTemplates = std::vector<std::pair<std::string, std::optional<TextTemplate>>>;

struct HttpSpec {
    std::string target;  // A program or service with a port.
    std::optional<Rate> rate{Rate{1, sim::Duration{200'000'000}}};  // Never empty.
    std::string method{"POST"};
    TextTemplate path{"/"};
    std::optional<TextTemplate> body;
    HeaderTemplates headers;
    sim::Duration timeout{30'000'000'000};

    bool operator==(HttpSpec const&) const = default;
};

// Implements `contains` in steps, which ignores the case of ASCII letters.
bool request_contains(std::string_view request, std::string_view part);

}  // namespace odradek::kafka
