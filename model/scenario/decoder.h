// Turns the JSON tree into a Scenario, by the rows of field.h, and says everything that is wrong on
// the way. Internal to the reader: one Decoder per sweep variant.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/catalog/vocabulary.h"
#include "model/base/config/server_config.h"
#include "model/scenario/field.h"
#include "model/scenario/json.h"
#include "model/scenario/reader.h"
#include "model/scenario/scenario.h"
#include "model/scenario/units.h"

namespace odradek::kafka {

class Decoder {
public:
    Decoder(Diagnostics& diagnostics, Node const& root, ReadOptions const& options)
        : diagnostics_{diagnostics}, root_{root}, options_{options}
    {
    }

    Scenario decode();

    // ---- Objects. False, after saying why, if it does not count.
    bool read(Node const& node, Shape const& shape, void* object);
    // Of an object that is being read: these are some of its fields.
    bool read(Fields& fields, Shape const& shape, void* object);

    // ---- Saying what is wrong.
    bool has_errors() const { return diagnostics_.has_errors(); }
    void error(Node const& at, std::string message, std::string suggestion = {});
    void warning(Node const& at, std::string message, std::string suggestion = {});
    // A warning that makes every run inconclusive: the value is dropped, or cannot take effect.
    void doubt(Node const& at, std::string problem, std::string remedy);
    void not_simulated(Node const& at, std::string message, std::string suggestion = {});
    void key_error(Member const& member, std::string message, std::string suggestion = {});
    // `given`: where the configuration stands, or the workload that has none.
    void tell_config_problems(Node const& given, std::vector<ConfigProblem> const& problems);

    // ---- Checks that were added after the format's first release: compatibility.cpp.
    Severity severity_of_later_checks() const;
    // An old file gets a doubt instead, because its run is not the one that it describes.
    void later_error(Node const& at, std::string message, std::string suggestion = {});
    // An old file gets a warning instead, and its run shows how Kafka fails.
    void later_setup_error(Node const& at, std::string message, std::string suggestion);
    // Turns the error about a value that was once accepted into a warning, and replaces the value
    // with the one to simulate (empty: ignore the key). False: nothing was changed.
    bool tolerate(ConfigProblem& problem, std::string& value) const;

    // ---- Values. Nothing, after saying why, if the text is wrong.
    std::optional<std::string> string(Node const& node);
    std::optional<KafkaVersion> kafka_version(Node const& node);
    std::optional<bool> boolean(Node const& node);
    std::optional<std::int64_t> integer(Node const& node, std::int64_t min, std::int64_t max);
    std::optional<std::int32_t> small(Node const& node, std::int32_t min, std::int32_t max);
    std::optional<std::int64_t> decimal(Node const& node, std::int64_t scale);
    std::optional<std::uint64_t> weight(Node const& node);
    std::optional<Probability> probability(Node const& node);
    std::optional<sim::Duration> duration(Node const& node);
    std::optional<sim::Duration> signed_duration(Node const& node);
    std::optional<std::int64_t> size(Node const& node);
    std::optional<Bandwidth> bandwidth(Node const& node);
    std::optional<Selector> selector(Node const& node);
    // Which of the names it is.
    std::optional<std::size_t> choice(Node const& node, std::vector<std::string_view> const& names);
    // A name of one list of words; one that is not simulated is refused.
    std::optional<std::string> word(Node const& node, std::vector<Word> const& words,
                                    std::string_view kind);
    Labels labels(Node const& node, std::vector<Word> const& known, std::string_view kind);
    // A scalar as text: strings as they are, numbers as written.
    std::optional<std::string> scalar_text(Node const& node);
    ConfigMap config(Node const& node, std::vector<Scope> const& scopes);
    // Processes whose configuration is read from here on have machines, or not.
    void has_machine(bool has) { has_machine_ = has; }
    bool has_machine() const { return has_machine_; }
    // As many as it had when it was named first.
    std::int32_t cores_of_host(std::string const& host, std::int32_t cores)
    {
        return hosts_.try_emplace(host, cores).first->second;
    }
    // `version`: the newest that the cluster has then.
    std::optional<std::int16_t> feature_level(std::string const& feature, Node const& node,
                                              KafkaVersion version);
    // "broker:2" as the name of a member: which node it is, when there is one.
    struct NodeName {
        SelectorKind kind;  // broker, controller or zookeeper
        std::int32_t id;
    };
    std::optional<NodeName> node_name(Member const& member);

    template <typename T>
    std::optional<T> taken(Node const& node, Parsed<T> parsed)
    {
        if (!parsed.value)
            error(node, std::move(parsed.problem), std::move(parsed.suggestion));
        return std::move(parsed.value);
    }

    bool is_object(Node const& node, std::string_view what);
    bool is_array(Node const& node, std::string_view what);
    Source source_of(Node const& node) const;

    // ---- What the file says elsewhere. Sections are read in the order of `scenario_shape`.
    Scenario& scenario() { return scenario_; }
    KafkaVersion kafka() const { return scenario_.run.kafka; }
    // What all brokers go by; with `told`, one that is told more.
    sim::Ref<BrokerConfig> broker_config() { return broker_config(scenario_.cluster.config); }
    sim::Ref<BrokerConfig> broker_config(ConfigMap const& told);
    Node const& root() const { return root_; }
    ReadOptions const& options() const { return options_; }
    Topic const* topic_named(std::string_view name) const;
    Workload* workload_named(std::string_view name);

    // ---- What is looked at when everything is read: check.cpp.
    void uses_topic(std::string name, Node const& at) { used_topics_.emplace_back(name, &at); }
    // A client does, and a broker may create it for that.
    void asks_for_topic(std::string name, Node const& at) { asked_topics_.emplace_back(name, &at); }
    void uses_workload(std::string name, Node const& at)
    {
        used_workloads_.emplace_back(std::move(name), &at);
    }
    void uses_rack(std::string name, Node const& at)
    {
        if (!name.empty())  // It is in none.
            used_racks_.emplace_back(std::move(name), &at);
    }
    void makes_topic(Topic topic, Node const& at)
    {
        made_topics_.emplace_back(std::move(topic), &at);
    }
    void happens(sim::Duration moment, Node const& at) { moments_.emplace_back(moment, &at); }

private:
    bool read_one_way(Fields& fields, Shape const& shape, void* variant);
    bool read(Node const& node, FieldRow const& field, void* member);

    void check_all();
    void check_topics();
    void check_topic(Topic const& topic, Node const& at);
    void check_selectors();
    void check_selector(SelectorTerm const& term, Node const& at);
    void check_topic_names();
    void check_creation_by_asking(std::string_view name, Node const& at, std::string const& hint);
    bool is_external_topic(std::string_view name, Node const& at, std::string const& hint);
    void check_racks();
    void check_directory(SelectorTerm const& term, std::string_view text, Node const& at);
    void check_times();
    void check_after();
    void check_intent();
    void check_transactions();
    void check_programs();  // fields_program.cpp
    void check_services();  // fields_services.cpp
    void check_schemas();   // fields_schemas.cpp
    void check_sizes();  // check_sizes.cpp
    // check_extensions.cpp
    void add_internal_topics();
    void add_internal_topic(Topic topic, std::string_view key_prefix, bool must_work);
    void add_coordinator_topic(std::string const& name, std::int32_t partitions,
                               std::int32_t replicas);
    void check_extensions();
    // check_setup.cpp
    bool expects(std::string_view notice) const;
    void check_creation(Topic const& topic, Node const& at);
    void check_collisions();
    void check_groups();
    void check_quotas();
    void check_keys();
    void check_transform(TransformWorkload const& transform, Node const& where);

    std::vector<std::string_view> all_racks() const;
    bool is_declared(std::string_view part, std::string_view name) const;

    Diagnostics& diagnostics_;
    Node const& root_;
    ReadOptions const& options_;
    Scenario scenario_;
    bool has_machine_{false};
    std::map<std::string, std::int32_t> hosts_;    // Shared by machines, with their cores.
    std::optional<BrokerConfigs> broker_configs_;  // Of its version, which is read first.

    // What is checked at the end, with where it was said.
    std::vector<std::pair<SelectorTerm, Node const*>> used_selectors_;
    std::vector<std::pair<std::string, Node const*>> used_topics_;
    std::vector<std::pair<std::string, Node const*>> asked_topics_;  // By clients, for metadata.
    std::vector<Topic> topics_by_asking_;  // Of those, which nobody else creates.
    std::vector<std::pair<std::string, Node const*>> used_racks_;
    std::vector<std::pair<std::string, Node const*>> used_workloads_;
    std::vector<std::pair<Topic, Node const*>>
        made_topics_;  // Of the file and of create-topic steps.
    std::vector<std::pair<sim::Duration, Node const*>> moments_;
};

// One object being read: gives its fields by name, and in the end reports those that nobody asked
// for.
class Fields {
public:
    enum class Notes : std::uint8_t { refused, ignored };  // Fields that begin with `_` or `x-`.

    // `what` with its article, for messages: "a producer".
    Fields(Decoder& decoder, Node const& node, std::string_view what, Notes notes = Notes::refused);
    ~Fields();
    Fields(Fields const&) = delete;
    Fields& operator=(Fields const&) = delete;

    bool good() const { return good_; }
    Node const& node() const { return node_; }
    // The field's value, or null.
    Node const* get(std::string_view name);
    // The same; says that it is missing.
    Node const* need(std::string_view name, std::string suggestion = {});
    // A field that is known but makes no sense here: says so.
    void refuse(std::string_view name, std::string message, std::string suggestion = {});
    // A field that does nothing any more: says so, and goes on.
    void pass_over(std::string_view name);
    // Says nothing about fields that nobody asked for.
    void forgive() { forgiving_ = true; }

    // A field is missing or wrong, which has been said.
    void spoil(std::string_view name) { spoilt_.push_back(name); }
    bool is_sound() const { return spoilt_.empty(); }
    bool is_sound(std::string_view name) const;

private:
    Decoder& decoder_;
    Node const& node_;
    std::string_view what_;
    Notes notes_;
    bool good_;
    bool forgiving_{false};
    std::vector<std::string_view> known_;
    std::vector<std::string_view> refused_;
    std::vector<std::string_view> spoilt_;
};

// What to say where a string with a unit was expected.
std::string without_unit(Node const& node, std::string_view kind);
std::string choices_text(std::vector<std::string_view> const& names, std::string_view given);

}  // namespace odradek::kafka
