// Kafka's configuration keys: one table (config/table_*.cpp) from which come defaults, checks,
// suggestions, documentation, the schema, and the typed structs that roles read at run time
// (server_config.h, client_config.h). tests/facts/ has what each version's own ConfigDef classes
// say; a test holds the table against it.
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

// Who reads a key. Broker and controller keys live in one server.properties; those of a group are
// its dynamic configuration, and so are the quotas of a user or client id.
enum class Scope : std::uint8_t { broker, controller, topic, producer, consumer, group, quota };

std::string_view to_string(Scope scope);

// How far a key is simulated.
enum class Fidelity : std::uint8_t {
    simulated,     // Does here what it does in Kafka.
    with_machine,  // The same for a process that has a machine; for others accepted with a warning.
    no_effect,  // Cannot matter in a simulation (TLS, JMX, thread counts): accepted with a warning.
    not_simulated,  // Would change behaviour: any value but the default is refused by name.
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

// A default, from the version it came with on. `value` is text as in a properties file; nothing
// means Kafka's null (unset).
struct DefaultSince {
    KafkaVersion since;
    std::optional<std::string> value;
};

// The valid numbers from the version on that they came with, both ends included. Text as in a
// properties file, "0.5"; empty: no limit.
struct RangeSince {
    KafkaVersion since;
    std::string_view min;
    std::string_view max;
};

// A word of the table that counts from a version on.
struct WordSince {
    std::string_view text;
    KafkaVersion since;
};

// The versions in which something holds; by default in none.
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
    bool any_case{false};                // Capitals in `values` do not matter.
    Fidelity fidelity{Fidelity::not_simulated};
    std::string_view doc;                    // One line, in our words.
    std::string_view broker_synonym;         // Of topics and groups: whose value is the default.
    std::optional<KafkaVersion> since;       // The first version that has it.
    std::optional<KafkaVersion> removed_in;  // The first version that no longer has it.
    VersionSpan internal;                    // When Kafka does not tell of it.
    VersionSpan dynamic;                     // When a server takes it up while it runs.
    std::vector<std::string_view> simulated_values;  // If not empty: only these are simulated.
    std::string_view remark;                         // What is left out, or where else it is said.
    bool said_elsewhere{false};                      // The scenario has its own place for it.

    bool has_scope(Scope scope) const;
    bool exists_in(KafkaVersion version) const;
    // The default in `version`; nothing when Kafka's default is null.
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

// The value as Kafka's ConfigDef reads it: without spaces around it and around a list's items, and
// in the spelling of the table where capitals do not matter.
std::string as_kafka_reads(ConfigKey const& key, std::string_view value);

// The server keys that say the same in other units, the strongest first; `name` alone where there
// is no other (DynamicBrokerConfig.brokerConfigSynonyms).
std::vector<std::string_view> server_synonyms(std::string_view name);

}  // namespace odradek::kafka
