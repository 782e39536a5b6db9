// Shapes, types and checks that several field tables share. Each is defined in the fields_*.cpp of
// its section.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "model/base/catalog/vocabulary.h"
#include "model/scenario/field.h"

namespace odradek::kafka {

extern Shape const scenario_shape;
extern Shape const run_shape;
extern Shape const cluster_shape;
extern Shape const controllers_shape;
extern Shape const zookeeper_shape;
extern Shape const machine_shape;
extern Shape const network_shape;
extern Shape const link_shape;
extern Shape const storage_shape;
extern Shape const disk_shape;
extern Shape const remote_store_shape;
extern Shape const topic_shape;
extern Shape const quota_shape;
extern Shape const security_shape;
extern Shape const workload_shape;  // The fields common to all workload types.
extern Shape const producer_shape;
extern Shape const reader_shape;  // This and group_shape describe a ReaderWorkload.
extern Shape const group_shape;
extern Shape const share_group_shape;
extern Shape const transform_shape;
extern Shape const scripted_producer_shape;
extern Shape const scripted_consumer_shape;
extern Shape const external_shape;
extern Shape const program_shape;
extern Shape const http_shape;
extern Shape const application_shape;
extern Shape const record_template_shape;
extern Shape const key_shape;
extern Shape const value_shape;
extern Shape const action_shape;
extern Shape const step_shape;
extern Shape const chaos_shape;
extern Shape const expect_shape;
extern Shape const exhibit_shape;
extern Shape const condition_shape;  // Describes Condition::is.
extern Shape const spec_shape;       // Describes a DurationSpec that is not a constant.

namespace types {
extern FieldType const features;
extern FieldType const switches;  // ProtocolSwitches
extern FieldType const topics;    // The top-level `topics` section.
extern FieldType const directory_disks;
extern FieldType const groups;
extern FieldType const workloads;
extern FieldType const services;  // They are added to the workloads.
extern FieldType const schemas;
extern FieldType const file_contents;
extern FieldType const program_argument;
extern FieldType const program_variables;
extern FieldType const host_alias;
extern FieldType const path_list;       // One string, or an array.
extern FieldType const template_text;   // TextTemplate
extern FieldType const template_value;  // The same, from a string or any other JSON.
extern FieldType const header_templates;
extern FieldType const exhibits;
extern FieldType const partitioner;
extern FieldType const librdkafka_producer_config;
extern FieldType const librdkafka_consumer_config;
extern FieldType const topics_of_group;  // std::vector<PartitionsOfTopic>
extern FieldType const metric;
extern FieldType const metric_labels;
}  // namespace types

void check_rack_count(Decoder& decoder, Fields& fields, std::vector<std::string> const& racks,
                      std::int32_t nodes, std::string_view kind);
// Checks the fields that are valid only in KRaft mode or only in ZooKeeper mode.
void check_controller_mode(Decoder& decoder, Fields& fields, ClusterSpec& cluster);
// Returns the reason why Kafka rejects the topic name; empty if it is valid.
std::string wrong_topic_name(std::string_view name);
// Parses the value that a metric is compared with.
bool read_quantity(Decoder& decoder, Node const& node, std::string_view metric, Quantity& into);
Node quantity_node(Quantity const& quantity);
Node labels_node(Labels const& labels);
// `given` locates errors: it is the configuration's node, or else the workload's.
void check_producer_config(Decoder& decoder, Node const& given, ConfigMap const& config);
void check_member_config(Decoder& decoder, Node const& given, ConfigMap const& config);
void check_call_target(Decoder& decoder, Node const& target, Action const& action);
// Takes the enclosing workload, because it needs its name and count.
void finish_transform(Decoder& decoder, Fields& fields, Workload& workload);
inline constexpr std::string_view librdkafka_config_doc =
    "Configuration in librdkafka's keys, instead of `config`. The client then has librdkafka's "
    "defaults and follows its rules, even if the object is empty.";
// The node in which the workload sets `key`, or else the workload's configuration; null if it has
// neither.
Node const* configured_node(Fields& fields, std::string_view key = {});
// These two handle "processing" and "processingPerRecord", which share one member.
bool is_per_record(Decoder& decoder, Fields& fields);
void omit_unused_processing_field(bool per_record, Node& json);
void check_consumed_topics(Decoder& decoder, Fields& fields);
void tidy_reader(ReaderWorkload const& reader, Node& json);
bool uses_placeholder(RecordTemplate const& record, TextTemplate::Fill fill);
ConfigMap read_quota_config(Decoder& decoder, Node const& node);
// The brokers' limits on per-group settings.
GroupBounds group_bounds(Decoder& decoder);
// Reports each problem at its key in `config`.
void report_value_problems(Decoder& decoder, Node const& config,
                           std::vector<ConfigProblem> const& problems);
// The names that a verdict can report: anomalies, invariants and notices.
std::vector<Word> const& known_violations();
// The names of all checks: invariants, anomalies, `expect.final` checks and metric bounds.
std::vector<Word> const& known_judges();

// For `odradek serve` (ReadOptions::served): defaults to an unlimited run with external clients.
void add_serve_defaults(Node& root);
// Adds the default program workload if the file refers to programs, or for `odradek test` (see
// ReadOptions::with_programs).
void add_program_defaults(Node& root, bool with_programs);
// Adds the built-in registry for the framed schemas of a scenario with real clients.
void add_registry_defaults(Node& root, bool has_clients);
// Chooses the schemas of a producer's template. `given` is the template in the file.
void resolve_template_schemas(Decoder& decoder, Node const& given, ProducerWorkload& producer);
void write_template_schemas(RecordTemplate const& record, Node& json);
void check_program_timeout(Decoder& decoder, Fields& fields, std::string_view name,
                           sim::Duration timeout);

}  // namespace odradek::kafka
