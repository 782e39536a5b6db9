// The servers and HTTP callers that surround a program under test.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/text/text_template.h"
#include "model/scenario/terms.h"

namespace odradek::kafka {

// A further address of a program, a service or the brokers.
struct HostAlias {
    std::string host;
    std::optional<std::uint16_t> port{};

    bool operator==(HostAlias const&) const = default;
};

// An entry of `services`. It runs like a program with one instance, but starts before the programs
// and outlives them. The schema registry is part of the model, and runs from the start.
struct ServiceSpec {
    enum class Type : std::uint8_t {
        command,
        postgresql,
        redis,
        mariadb,
        schema_registry,
        mongodb
    };

    Type type{Type::command};
    std::string ready;  // Part of a printed line. Empty: it is ready once its port listens.
    std::string files;  // A directory that is copied to {files} for each run.
    // The rest applies only to databases.
    std::vector<std::string> schema;  // Files and migration folders, in order.
    std::string database{"app"};
    std::string user{"app"};
    std::vector<std::string> other_databases;
    std::vector<std::string> other_users;
    std::vector<std::string> arguments;

    bool is_database() const { return type != Type::command && type != Type::schema_registry; }
    bool operator==(ServiceSpec const&) const = default;
};

// Record or request headers, in the order of the file. No value means null.
using HeaderTemplates = std::vector<std::pair<std::string, std::optional<TextTemplate>>>;

struct HttpStep {
    std::string target;  // Empty: that of the workload.
    std::string method{"POST"};
    TextTemplate path{"/"};
    std::optional<TextTemplate> body;
    HeaderTemplates headers;
    // Locations in the response, by name: "json:/POINTER", "header:NAME", "cookie:NAME" or "value".
    std::map<std::string, std::string> captures;

    bool operator==(HttpStep const&) const = default;
};

struct HttpSpec {
    std::string target;  // A program or service with a port.
    std::optional<Rate> rate{Rate{1, sim::Duration{200'000'000}}};  // Never empty.
    // These three describe the only request of a call without `steps`.
    std::string method{"POST"};
    TextTemplate path{"/"};
    std::optional<TextTemplate> body;
    HeaderTemplates headers;  // Also the defaults of `steps`.
    sim::Duration timeout{30'000'000'000};
    std::vector<HttpStep> setup;  // Before the first call, and after HTTP 401.
    std::vector<HttpStep> steps;
    std::int32_t retries{0};  // Of each request.
    sim::Duration retry_backoff{1'000'000'000};

    // The requests of one call, with the workload's headers. Flows see the last one.
    std::vector<HttpStep> call_steps() const;
    bool operator==(HttpSpec const&) const = default;
};

// Implements `contains` in steps, which ignores the case of ASCII letters.
bool request_contains(std::string_view request, std::string_view part);

}  // namespace odradek::kafka
