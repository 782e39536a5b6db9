// Kafka's configuration keys. One table (config/table_*.cpp) provides the defaults, validation,
// suggestions, documentation, schema and typed structs (server_config.h, client_config.h). A test
// compares it with each version's ConfigDef classes, which are recorded in tests/facts/.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/config/config_map.h"
#include "model/base/versions/version.h"

namespace odradek::kafka {

// The component that a key configures. Broker and controller keys share server.properties. Group
// keys and the quotas of a user or client id are dynamic configuration.
enum class Scope : std::uint8_t { broker, controller, topic, producer, consumer, group, quota };

std::string_view to_string(Scope scope);

// How far a key is simulated.
enum class Fidelity : std::uint8_t {
    simulated,     // Has the same effect as in Kafka.
    with_machine,  // Simulated only with a machine model; otherwise accepted with a warning.
    no_effect,  // Cannot matter in a simulation (TLS, JMX, thread counts): accepted with a warning.
    not_simulated,  // Would change behaviour, so only the default value is accepted.
};

std::string_view to_string(Fidelity fidelity);

enum class ConfigType : std::uint8_t {
    boolean,
    integer,
    long_integer,
    decimal,
    string,
    list,
    enumeration
};

// A default and the version that introduced it. `value` is text as in a properties file, or nullopt
// for Kafka's null.
struct DefaultSince {
    KafkaVersion since;
    std::optional<std::string> value;
};

// An inclusive range and the version that introduced it. The limits are text as in a properties
// file, such as "0.5"; an empty one means no limit.
struct RangeSince {
    KafkaVersion since;
    std::string_view min;
    std::string_view max;
};

// A type name or an allowed value, and the version that introduced it.
struct WordSince {
    std::string_view text;
    KafkaVersion since;
};

// A half-open range of versions; empty by default.
struct VersionSpan {
    KafkaVersion since{0, 0};
    KafkaVersion before{0, 0};

    bool has(KafkaVersion version) const { return since <= version && version < before; }
};

// One row of the table. One key can have several rows when scopes differ in default or fidelity
// (`request.timeout.ms` of brokers, producers and consumers).
struct ConfigKey {
    std::string_view name;
    std::vector<Scope> scopes;
    ConfigType type{ConfigType::string};
    std::vector<WordSince> types;        // Kafka's names, but "enum" for a string of few values.
    std::vector<DefaultSince> defaults;  // Oldest first, never empty.
    std::vector<RangeSince> ranges;      // For numbers; oldest first.
    std::vector<WordSince> values;       // For enumerations, lists of them; "x:*" is any x:...
    bool any_case{false};                // `values` are case-insensitive.
    Fidelity fidelity{Fidelity::not_simulated};
    std::string_view doc;               // A one-line description.
    std::string_view broker_synonym;    // The broker key that provides a topic or group default.
    std::optional<KafkaVersion> since;  // The first version that has it.
    std::optional<KafkaVersion> removed_in;  // The first version that no longer has it.
    VersionSpan internal;                    // The versions in which Kafka hides the key.
    VersionSpan dynamic;  // The versions in which it can change without a restart.
    std::vector<std::string_view> simulated_values;  // If not empty: only these are simulated.
    std::string_view remark;     // A limitation, or the scenario field to use instead.
    bool said_elsewhere{false};  // The scenario has a dedicated field for it.

    bool has_scope(Scope scope) const;
    bool exists_in(KafkaVersion version) const;
    // The default in `version`, or nullopt if Kafka's default is null.
    std::optional<std::string> default_in(KafkaVersion version) const;
    std::string_view type_in(KafkaVersion version) const;
    RangeSince range_in(KafkaVersion version) const;
    std::vector<std::string_view> values_in(KafkaVersion version) const;
    bool is_password() const { return types.back().text == "password"; }
};

// Every row, sorted by name. The table lives as long as the program.
std::vector<ConfigKey> const& all_keys();

// The row of a key in a scope, whatever the version; null if there is none.
ConfigKey const* find_key(std::string_view name, Scope scope);

// Every row of that name, for `odradek configs NAME`.
std::vector<ConfigKey const*> find_key(std::string_view name);

// Up to `limit` names that a misspelt `name` may stand for, nearest first: Damerau-Levenshtein
// distance <= 2, or one a prefix of the other. Empty scopes: all scopes.
std::vector<std::string_view>
suggest_keys(std::string_view name, std::vector<Scope> const& scopes = {}, std::size_t limit = 3);

// Normalizes a value as Kafka's ConfigDef does: trims it and its list items, and uses the table's
// spelling for case-insensitive values.
std::string as_kafka_reads(ConfigKey const& key, std::string_view value);

// The server keys for the same setting in different units, in order of precedence. Returns only
// `name` if it has no synonyms (DynamicBrokerConfig.brokerConfigSynonyms).
std::vector<std::string_view> server_synonyms(std::string_view name);

}  // namespace odradek::kafka
