// The parameters of actions that change configurations, features and registrations.
#include <algorithm>
#include <array>
#include <limits>

#include <fmt/format.h>

#include "model/base/config/server_config.h"
#include "model/base/text/spelling.h"
#include "model/base/versions/metadata_version.h"
#include "model/base/versions/missing_features.h"
#include "model/scenario/decoder.h"
#include "model/scenario/sections/details.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

// -- config: topics, groups, brokers, cluster-wide defaults and quotas

// Whether the key can be changed without restarting the broker.
bool is_dynamic(std::string_view name, KafkaVersion version)
{
    ConfigKey const* const key = find_key(name, Scope::broker);
    return key != nullptr && key->dynamic.has(version);
}

Scope scope_of(ConfigDetails const& details)
{
    return !details.user.empty() || !details.client_id.empty() ? Scope::quota
           : !details.topic.empty()                            ? Scope::topic
           : !details.group.empty()                            ? Scope::group
                                                               : Scope::broker;
}

ConfigMap& changes_named(ConfigDetails& details, std::string_view name)
{
    return name == "set" ? details.set : name == "append" ? details.append : details.subtract;
}

bool read_changes(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    auto& details = *static_cast<ConfigDetails*>(into);
    Scope const scope = scope_of(details);
    ConfigMap& changes = changes_named(details, field.name);
    if (scope == Scope::quota && field.name == "set") {
        changes = read_quota_config(decoder, node);
        return true;
    }
    decoder.has_machine(decoder.scenario().cluster.has_machines());
    changes = decoder.config(node, {scope});
    for (auto const& [key, text] : changes)
        if (scope == Scope::broker && !is_dynamic(key, decoder.kafka()))
            decoder.error(node.member(key)->value,
                          fmt::format("{} cannot be changed on a running broker", key),
                          "set it in cluster.config");
    if (scope == Scope::group)
        report_value_problems(decoder, node, check_group_values(changes, group_bounds(decoder)));
    for (Member const& member : field.name == "set" ? std::vector<Member>{} : node.members) {
        ConfigKey const* const key = find_key(member.name, scope);
        if (key != nullptr && key->type != ConfigType::list)
            decoder.error(member.value,
                          fmt::format("cannot append to or subtract from {}, which is not a list",
                                      member.name),
                          "use \"set\"");
    }
    return true;
}

Node write_changes(FieldRow const& field, void const* from)
{
    auto details = *static_cast<ConfigDetails const*>(from);
    ConfigMap const& changes = changes_named(details, field.name);
    return changes.empty() ? Node{} : config_node(changes);
}

constexpr FieldType config_changes{read_changes, write_changes, R"({"type": "object"})"};

constexpr std::array config_fields{
    field<&ConfigDetails::topic>("topic", "Topic whose configuration is changed.")
        .as(types::used_topic),
    field<&ConfigDetails::group>("group", "Group whose configuration is changed.")
        .as(types::group_name),
    field<&ConfigDetails::user>(
        "user", "User whose quotas are changed, or \"<default>\" for the default user quotas.")
        .quiet(),
    field<&ConfigDetails::client_id>(
        "clientId",
        "Client ID whose quotas are changed, or \"<default>\" for the default client quotas.")
        .quiet(),
    field<&ConfigDetails::broker>(
        "broker", "ID of the broker whose configuration is changed. If the step names no topic, "
                  "group, user, client ID or broker, it changes the default for all brokers.")
        .as(types::broker),
    several("set", "Configuration keys to set, with their new values.", config_changes),
    several("append", "Values to append to configuration keys of type list.", config_changes),
    several("subtract", "Values to remove from configuration keys of type list.", config_changes),
    field<&ConfigDetails::remove>("delete", "Configuration keys to reset to their defaults.")
        .quiet(),
};

bool check_config_step(Decoder& decoder, Fields& fields, ConfigDetails& details)
{
    std::vector<std::string_view> given;
    for (char const* const owner : {"topic", "group", "broker", "user", "clientId"})
        if (fields.get(owner) != nullptr)
            given.emplace_back(owner);
    if (given == std::vector<std::string_view>{"user", "clientId"})  // A quota may name both.
        given.pop_back();
    if (given.size() > 1)
        decoder.error(
            *fields.get(given.back()),
            fmt::format("\"{}\" and \"{}\" are mutually exclusive", given.front(), given.back()),
            "use a separate step for each topic, group, broker or quota, and name none of them to "
            "change the default for all brokers");
    Scope const scope = scope_of(details);
    for (std::string const& key : details.remove)
        if (find_key(key, scope) == nullptr)
            decoder.error(*fields.get("delete"),
                          fmt::format("unknown {} configuration key {}", to_string(scope), key),
                          did_you_mean(suggest_keys(key, {scope})));
    constexpr std::array changes{"set", "append", "subtract", "delete"};
    if (std::all_of(changes.begin(), changes.end(),
                    [&](char const* name) { return fields.get(name) == nullptr; }))
        decoder.error(fields.node(), "this step changes nothing",
                      "add \"set\", \"append\", \"subtract\" or \"delete\"");
    return true;
}

constexpr Shape config_shape =
    shape<ConfigDetails, check_config_step>("a config step", config_fields)
        .schema(R"({"not": {"anyOf": [ {"required": ["topic", "broker"]},
    {"required": ["topic", "group"]}, {"required": ["group", "broker"]},
    {"required": ["topic", "user"]}, {"required": ["topic", "clientId"]},
    {"required": ["group", "user"]}, {"required": ["group", "clientId"]},
    {"required": ["broker", "user"]}, {"required": ["broker", "clientId"]} ]},
    "anyOf": [ {"required": ["set"]}, {"required": ["append"]}, {"required": ["subtract"]},
      {"required": ["delete"]} ],
    "if": {"required": ["topic"]},
    "then": {"properties": {"set": {"$ref": "#/definitions/topicConfig"}}},
    "else": {"if": {"required": ["group"]},
      "then": {"properties": {"set": {"$ref": "#/definitions/groupConfig"}}},
      "else": {"if": {"anyOf": [ {"required": ["user"]}, {"required": ["clientId"]} ]},
        "then": {"properties": {"set": {"$ref": "#/definitions/quotaConfig"}}},
        "else": {"properties": {"set": {"$ref": "#/definitions/serverConfig"}}}}}})");

// -- update-features, unregister-broker

constexpr std::string_view upgrade_types = "upgrade safe-downgrade unsafe-downgrade";

constexpr FieldType upgrade_type{
    [](Decoder& decoder, Node const& node, FieldRow const& field, void* into) {
        auto const names = names_of_choice(field);
        auto const index = decoder.choice(node, names);
        if (index)
            *static_cast<std::string*>(into) = names[*index];
        return index.has_value();
    },
    name_node, "{}"};

constexpr FieldType feature_levels_type{
    [](Decoder& decoder, Node const& node, FieldRow const& field, void* into) {
        if (!decoder.is_object(node, field.name))
            return false;
        KafkaVersion newest = decoder.kafka();  // A step may upgrade it.
        if (Member const* const timeline = decoder.root().member("timeline"))
            for (Node const& step : timeline->value.items)
                if (Node const* const kafka = value_at(step, "/with/kafka"))
                    newest =
                        std::max(newest, parse_kafka_version(kafka->text).value_or(KafkaVersion{}));
        for (Member const& member : node.members) {
            Word const* const known = find_word(known_features(), member.name);
            if (known == nullptr)
                decoder.key_error(member, fmt::format("unknown Kafka feature {}", member.name),
                                  listed("valid values", names_of(known_features())));
            else if (!known->simulated)
                decoder.not_simulated(member.value,
                                      fmt::format("{} is not simulated yet ({})", member.name,
                                                  missing_feature(member.name)),
                                      "remove it");
            else if (auto const level = decoder.feature_level(member.name, member.value, newest))
                (*static_cast<std::map<std::string, std::int16_t>*>(into))[member.name] = *level;
        }
        return true;
    },
    [](FieldRow const&, void const* from) {
        Node json = object_node();
        for (auto const& [name, level] :
             *static_cast<std::map<std::string, std::int16_t> const*>(from))
            member_named(json, name) = number_node(level);
        return json;
    },
    R"({"type": "object"})"};

constexpr std::array update_features_fields{
    field<&UpdateFeaturesDetails::type>(
        "type", "Type of the update: \"upgrade\" raises feature levels, \"safe-downgrade\" lowers "
                "them only if no metadata is lost, and \"unsafe-downgrade\" requests a downgrade "
                "even if metadata may be lost.")
        .words(upgrade_types)
        .as(upgrade_type),
    field<&UpdateFeaturesDetails::levels>("features", "New feature levels, by feature name.")
        .as(feature_levels_type)
        .needed("for example, { \"eligible.leader.replicas.version\": 1 }"),
};
constexpr Shape update_features_shape =
    shape<UpdateFeaturesDetails>("an update-features step", update_features_fields);

constexpr std::array unregister_fields{
    field<&UnregisterBrokerDetails::broker>("broker", "ID of the broker to unregister.")
        .as(types::broker)
        .needed("specify a broker ID")};
constexpr Shape unregister_shape =
    shape<UnregisterBrokerDetails>("an unregister-broker step", unregister_fields);

// -- migrate

constexpr std::array migrate_fields{
    field<&MigrateDetails::step>(
        "step",
        "Migration phase to perform. \"controllers\" starts the KRaft controllers; \"brokers\" "
        "restarts the brokers with migration enabled; \"kraft\" restarts them in KRaft mode; "
        "\"finalize\" disconnects the controllers from ZooKeeper; \"all\" performs these four in "
        "order. \"back\" reverts to ZooKeeper and is possible only before \"finalize\".")
        .words("controllers brokers kraft finalize back all"),
    field<&MigrateDetails::controllers>("controllers", "Number of KRaft controllers to start.")
        .within(1, 9),
    field<&MigrateDetails::down>(
        "down", "Downtime of each server, from the exit of its process to its restart."),
    field<&MigrateDetails::leaves_migration>(
        "leavesMigration",
        "With step \"back\", simulate an operator who forgets to delete the /migration znode."),
};

bool check_migrate_step(Decoder& decoder, Fields& fields, MigrateDetails& details)
{
    if (details.leaves_migration && details.step != MigrationStep::back)
        decoder.error(*fields.get("leavesMigration"),
                      "\"leavesMigration\" applies only when the migration is reverted",
                      "set \"step\": \"back\", or remove \"leavesMigration\"");
    return true;
}

constexpr Shape migrate_shape =
    shape<MigrateDetails, check_migrate_step>("a migrate step", migrate_fields);

constexpr std::array admin_rows{
    DetailsRow{Verb::migrate, alternative<Details, MigrateDetails>(migrate_shape)},
    DetailsRow{Verb::config, alternative<Details, ConfigDetails>(config_shape),
               "for example, \"with\": { \"topic\": \"orders\", \"set\": { "
               "\"min.insync.replicas\": 2 } }"},
    DetailsRow{Verb::update_features,
               alternative<Details, UpdateFeaturesDetails>(update_features_shape),
               "for example, \"with\": { \"features\": { \"metadata.version\": \"4.0-IV3\" } }"},
    DetailsRow{Verb::unregister_broker,
               alternative<Details, UnregisterBrokerDetails>(unregister_shape),
               "for example, \"with\": { \"broker\": 3 }"},
};

}  // namespace

std::span<DetailsRow const> details_of_admin() { return admin_rows; }

}  // namespace odradek::kafka
