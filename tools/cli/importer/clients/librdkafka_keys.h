// The configuration keys of librdkafka 2, and their equivalents in the Java client.
// Source: librdkafka's CONFIGURATION.md.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "tools/cli/importer/clients/client_settings.h"

namespace odradek::importer::clients {

struct LibrdkafkaKey {
    enum class Type : std::uint8_t {
        text,
        word,  // Case-insensitive.
        boolean,
        number,
        no_effect,
        not_simulated,
    };

    std::string_view names;  // For is_listed(). The names of a simulated key are aliases.
    Roles roles;
    Type type;
    std::string_view default_value{};  // Only if it differs from the Java client's.
    std::int64_t min{0};
    std::int64_t max{0};
    std::string_view renamed{};  // The Java client's key, if it is not the first of `names`.

    [[nodiscard]] std::string java_key() const
    {
        return std::string{renamed.empty() ? names.substr(0, names.find(' ')) : renamed};
    }
};

[[nodiscard]] std::span<LibrdkafkaKey const> librdkafka_keys();

// Returns null for an unknown key. Accepts the prefix `topic.`, as kcat does.
[[nodiscard]] LibrdkafkaKey const* find_librdkafka_key(std::string_view name, Role role);

[[nodiscard]] Roles librdkafka_roles(std::string_view name);

}  // namespace odradek::importer::clients
