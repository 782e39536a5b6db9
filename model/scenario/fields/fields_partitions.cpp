// The parameters of actions on topics and partitions.
#include <algorithm>
#include <array>
#include <limits>

#include <fmt/format.h>

#include "model/scenario/decoder.h"
#include "model/scenario/sections/details.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

constexpr std::int64_t partition_max = 1'000'000;

void check_partition_has_topic(Decoder& decoder, Fields& fields)
{
    Node const* const partition = fields.get("partition");
    if (partition != nullptr && fields.get("topic") == nullptr)
        decoder.error(*partition, "\"partition\" requires a topic", "add \"topic\"");
}

// Checks the `version` field of an input file for one of Kafka's tools.
bool read_file_version(Decoder& decoder, Node const& node, std::string_view files)
{
    auto const number = decoder.integer(node, 0, 1'000'000);
    if (number && *number != 1)
        decoder.error(node, fmt::format("{} must have version 1, not {}", files, *number));
    return number == 1;
}

template <class Row>
void refuse_duplicate_partitions(Decoder& decoder, Node const* given, std::vector<Row> const& rows,
                                 std::string_view verb)
{
    for (std::size_t i = 0; given != nullptr && i < rows.size() && i < given->items.size(); ++i)
        if (std::any_of(
                rows.begin(), rows.begin() + static_cast<std::ptrdiff_t>(i), [&](Row const& other) {
                    return other.topic == rows[i].topic && other.partition == rows[i].partition;
                }))
            decoder.error(given->items[i],
                          fmt::format("{}-{} is {} twice", rows[i].topic, rows[i].partition, verb));
}

// -- create-topic, delete-topic, add-partitions

constexpr std::array create_topic_fields{
    field<&CreateTopicDetails::topic, &Topic::name>("topic", "Name of the topic to create.")
        .needed("specify the name of the new topic"),
    among<&CreateTopicDetails::topic>(topic_shape),
};

bool check_new_topic(Decoder& decoder, Fields& fields, CreateTopicDetails& details)
{
    if (fields.is_sound("topic"))
        decoder.makes_topic(details.topic, fields.node());
    return true;
}

constexpr Shape create_topic_shape =
    shape<CreateTopicDetails, check_new_topic>("a create-topic step", create_topic_fields);

constexpr std::array delete_topic_fields{
    field<&DeleteTopicDetails::topic>("topic", "Name of the topic to delete.")
        .as(types::used_topic)
        .needed("specify a topic name")};
constexpr Shape delete_topic_shape =
    shape<DeleteTopicDetails>("a delete-topic step", delete_topic_fields);

constexpr std::array add_partitions_fields{
    field<&AddPartitionsDetails::topic>("topic", "Topic to add partitions to.")
        .as(types::used_topic)
        .needed("specify a topic name"),
    field<&AddPartitionsDetails::partitions>("partitions", "New total number of partitions.")
        .within(1, partition_max)
        .needed("specify the new total number of partitions"),
    field<&AddPartitionsDetails::assignments>(
        "assignments", "Replica assignment: one array of broker IDs for each new partition. By "
                       "default, Kafka places the replicas.")
        .as(types::brokers)
        .quiet(),
};
constexpr Shape add_partitions_shape =
    shape<AddPartitionsDetails>("an add-partitions step", add_partitions_fields);

// -- delete-records: one topic, or the JSON file of kafka-delete-records

using DeletedPartition = DeleteRecordsDetails::Partition;

// An offset, or "high-watermark" (also -1, as Kafka writes it).
constexpr FieldType deleted_before{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        auto& before = *static_cast<std::int64_t*>(into);
        before = DeleteRecordsDetails::to_high_watermark;
        if (node.kind != Node::Kind::string) {
            auto const offset =
                decoder.integer(node, before, std::numeric_limits<std::int64_t>::max());
            before = offset.value_or(before);
            return offset.has_value();
        }
        if (node.text != "high-watermark")
            decoder.error(node, fmt::format("invalid offset \"{}\"", node.text),
                          "use a number, or \"high-watermark\" to delete all committed records");
        return node.text == "high-watermark";
    },
    [](FieldRow const&, void const* from) {
        std::int64_t const before = *static_cast<std::int64_t const*>(from);
        return before == DeleteRecordsDetails::to_high_watermark ? text_node("high-watermark")
                                                                 : number_node(before);
    },
    "#deletedBefore"};

constexpr std::array deleted_partition_fields{
    field<&DeletedPartition::topic>("topic", "Name of the topic.")
        .as(types::used_topic)
        .needed("specify a topic name"),
    field<&DeletedPartition::partition>("partition", "Partition number within the topic.")
        .within(0, partition_max)
        .needed("specify a partition number"),
    field<&DeletedPartition::before>("offset",
                                     "Offset before which records are deleted. Use "
                                     "\"high-watermark\" or -1 to delete all committed records.")
        .as(deleted_before)
        .needed("specify the first offset to keep"),
};
constexpr Shape deleted_partition_shape =
    shape<DeletedPartition>("a partition of a delete-records step", deleted_partition_fields);

bool read_deleted_partitions(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    auto& details = *static_cast<DeleteRecordsDetails*>(into);
    if (!decoder.is_array(node, field.name))
        return false;
    if (node.items.empty() && details.topic.empty())
        decoder.error(node, "\"partitions\" must not be empty");
    for (Node const& item : node.items) {
        if (item.kind == Node::Kind::number || !details.topic.empty())
            details.partitions.push_back(decoder.small(item, 0, partition_max).value_or(0));
        else
            decoder.read(item, deleted_partition_shape, &details.list.emplace_back());
    }
    return true;
}

Node write_deleted_partitions(FieldRow const& field, void const* from)
{
    auto const& details = *static_cast<DeleteRecordsDetails const*>(from);
    if (!details.partitions.empty())
        return types::brokers.write(field, &details.partitions);  // As numbers.
    std::vector<Node> list;
    for (DeletedPartition const& entry : details.list)
        list.push_back(write(deleted_partition_shape, &entry));
    return list.empty() ? Node{} : array_node(std::move(list));
}

constexpr FieldType deleted_partitions{read_deleted_partitions, write_deleted_partitions,
                                       R"({"type": "array", "items": {"anyOf": [
    {"type": "integer", "minimum": 0},
    {"type": "object", "required": ["topic", "partition", "offset"], "additionalProperties": false,
      "properties": {"topic": {"type": "string", "description": "Name of the topic."},
        "partition": {"type": "integer", "minimum": 0,
          "description": "Partition number within the topic."},
        "offset": {"$ref": "#/definitions/deletedBefore",
          "description": "First offset to keep, or -1 for the high watermark."}}} ]}})"};

constexpr FieldType one_deleted_partition{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        auto const partition = decoder.small(node, 0, partition_max);
        static_cast<DeleteRecordsDetails*>(into)->partitions.push_back(partition.value_or(0));
        return partition.has_value();
    },
    [](FieldRow const&, void const*) { return Node{}; },  // Written as part of `partitions`.
    R"({"type": "integer", "minimum": 0})"};

constexpr FieldType version_of_offset_file{
    [](Decoder& decoder, Node const& node, FieldRow const&, void*) {
        return read_file_version(decoder, node, "offset files");
    },
    [](FieldRow const&, void const* from) {
        return static_cast<DeleteRecordsDetails const*>(from)->list.empty() ? Node{}
                                                                            : number_node(1);
    },
    R"({"const": 1})"};

constexpr std::array delete_records_fields{
    field<&DeleteRecordsDetails::topic>("topic", "Topic to delete records from. Requires `offset`.")
        .as(types::used_topic),
    field<&DeleteRecordsDetails::before>(
        "offset", "Offset before which records are deleted. Use \"high-watermark\" or -1 to delete "
                  "all committed records.")
        .as(deleted_before)
        .varies(),
    several("partition",
            "Single partition of `topic` to delete records from. Default: all partitions.",
            one_deleted_partition),
    several("partitions",
            "Partitions to delete records from: numbers if `topic` is set, otherwise objects as in "
            "the offset file of kafka-delete-records.sh.",
            deleted_partitions),
    several("version", "Format version of the offset file of kafka-delete-records.sh. Must be 1.",
            version_of_offset_file),
};

bool check_delete_records(Decoder& decoder, Fields& fields, DeleteRecordsDetails& details)
{
    Node const* const partitions = fields.get("partitions");
    Node const* const partition = fields.get("partition");
    Node const* const offset = fields.get("offset");
    if (fields.get("topic") != nullptr) {
        if (offset == nullptr)
            decoder.error(fields.node(), "a delete-records step with \"topic\" needs \"offset\"",
                          "set it to the first offset to keep, or to \"high-watermark\"");
        if (partition != nullptr && partitions != nullptr)
            decoder.error(*partition, "\"partition\" and \"partitions\" are mutually exclusive",
                          "remove one of them");
        return true;
    }
    Node const* const numbers = details.partitions.empty() ? nullptr : partitions;
    for (Node const* const needs_topic : {offset, partition, numbers})
        if (needs_topic != nullptr)
            decoder.error(*needs_topic, "this field requires a topic", "add \"topic\"");
    if (partitions == nullptr)
        decoder.error(fields.node(), "the records to delete are not specified",
                      "set \"topic\" and \"offset\", or \"partitions\" as in the offset file of "
                      "kafka-delete-records.sh");
    refuse_duplicate_partitions(decoder, partitions, details.list, "named");
    return true;
}

void tidy_delete_records(DeleteRecordsDetails const& details, Node& json)
{
    if (details.topic.empty())
        leave_out(json, "offset");
}

constexpr Shape delete_records_shape = shape<DeleteRecordsDetails, check_delete_records>(
                                           "a delete-records step", delete_records_fields)
                                           .tidied<DeleteRecordsDetails, tidy_delete_records>()
                                           .schema(R"({"if": {"required": ["topic"]},
    "then": {"required": ["offset"], "not": {"required": ["partition", "partitions"]},
      "properties": {"partitions": {"items": {"type": "integer"}}}},
    "else": {"required": ["partitions"], "properties": {"partition": false, "offset": false,
      "partitions": {"minItems": 1, "items": {"type": "object"}}}}})");

// -- reassign: Kafka's reassignment file, a random placement for a topic, or a cancellation

using MovedPartition = ReassignDetails::Partition;

constexpr std::array moved_partition_fields{
    field<&MovedPartition::topic>("topic", "Name of the topic.")
        .as(types::used_topic)
        .needed("specify a topic name"),
    field<&MovedPartition::partition>("partition", "Partition number within the topic.")
        .within(0, partition_max)
        .needed("specify a partition number"),
    field<&MovedPartition::replicas>(
        "replicas", "IDs of the brokers that host the partition after the reassignment.")
        .whole(types::brokers)
        .needed("for example, [1, 2, 3]"),
    field<&MovedPartition::log_dirs>(
        "log_dirs", "Log directory of each replica: \"any\", or a path from its broker's log.dirs.")
        .quiet(),
};

void check_log_directory(Decoder& decoder, Node const& path, std::int32_t broker)
{
    auto const config = decoder.broker_config(decoder.scenario().cluster.config_of_broker(broker));
    std::string const directory = normalized_log_dir(path.text);
    if (directory.empty() ||
        std::count(config->log_dirs.begin(), config->log_dirs.end(), directory) == 0)
        decoder.error(path, fmt::format("broker {} has no log directory \"{}\"", broker, path.text),
                      "use \"any\" or an entry of its log.dirs");
}

bool check_moved_partition(Decoder& decoder, Fields& fields, MovedPartition& moved)
{
    Node const* const replicas = fields.get("replicas");
    Node const* const directories = fields.get("log_dirs");
    if (replicas != nullptr && directories != nullptr &&
        directories->items.size() != replicas->items.size())
        decoder.error(*directories, "there must be as many log_dirs as replicas");
    if (std::count(moved.log_dirs.begin(), moved.log_dirs.end(), "any") ==
        std::ssize(moved.log_dirs))
        moved.log_dirs.clear();
    if (fields.is_sound() && moved.log_dirs.size() == moved.replicas.size())
        for (std::size_t i = 0; i < moved.log_dirs.size(); ++i)
            if (moved.log_dirs[i] != "any")
                check_log_directory(decoder, directories->items[i], moved.replicas[i]);
    return true;
}

constexpr Shape moved_partition_shape =
    shape<MovedPartition, check_moved_partition>("a reassigned partition", moved_partition_fields);

bool moves_at_random(ReassignDetails const& details)
{
    return details.partitions.empty() && !details.cancel;
}

constexpr FieldType random_placement_type{
    [](Decoder& decoder, Node const& node, FieldRow const&, void*) {
        return decoder.boolean(node).has_value();
    },
    [](FieldRow const&, void const* from) {
        return moves_at_random(*static_cast<ReassignDetails const*>(from)) ? truth_node(true)
                                                                           : Node{};
    },
    R"({"type": "boolean"})"};

constexpr FieldType version_of_reassignment{
    [](Decoder& decoder, Node const& node, FieldRow const&, void*) {
        return read_file_version(decoder, node, "reassignment files");
    },
    [](FieldRow const&, void const* from) {
        return static_cast<ReassignDetails const*>(from)->partitions.empty() ? Node{}
                                                                             : number_node(1);
    },
    R"({"const": 1})"};

constexpr std::array reassign_fields{
    field<&ReassignDetails::partitions>("partitions",
                                        "Partitions and their new replicas, as in the reassignment "
                                        "file of kafka-reassign-partitions.sh.")
        .as(moved_partition_shape)
        .quiet(),
    field<&ReassignDetails::topic>(
        "topic", "Topic to which `random` or `cancel` applies. Default: all topics.")
        .as(types::used_topic),
    field<&ReassignDetails::partition>(
        "partition",
        "Partition of `topic` to which `random` or `cancel` applies. Default: all partitions.")
        .within(0, partition_max),
    several("random", "If true, move the replicas to brokers chosen at random when the step fires.",
            random_placement_type),
    field<&ReassignDetails::cancel>(
        "cancel", "If true, cancel ongoing reassignments and restore the original replicas.")
        .quiet(),
    several("version", "Format version of the reassignment file. Must be 1.",
            version_of_reassignment),
};

bool check_reassign(Decoder& decoder, Fields& fields, ReassignDetails& details)
{
    Node const* const random = fields.get("random");
    if (Node const* const partitions = fields.get("partitions")) {
        if (fields.get("topic") != nullptr || random != nullptr || fields.get("cancel") != nullptr)
            decoder.error(
                *partitions,
                "\"partitions\" cannot be combined with \"topic\", \"random\" or \"cancel\"");
        if (partitions->kind == Node::Kind::array && partitions->items.empty())
            decoder.error(*partitions, "\"partitions\" must not be empty");
        refuse_duplicate_partitions(decoder, partitions, details.partitions, "reassigned");
        return true;
    }
    check_partition_has_topic(decoder, fields);
    bool const is_random = random != nullptr && random->truth;
    if (is_random == details.cancel)
        decoder.error(fields.node(),
                      "a reassign step must specify the new replicas in exactly one way",
                      "set \"partitions\" as in Kafka's reassignment file, \"random\": true, or "
                      "\"cancel\": true");
    return true;
}

constexpr Shape reassign_shape =
    shape<ReassignDetails, check_reassign>("a reassign step", reassign_fields)
        .schema(R"({"oneOf": [ {"required": ["partitions"]}, {"required": ["random"]},
    {"required": ["cancel"]} ]})");

// -- add-broker, decommission

constexpr FieldType version_of_scaling_plan{version_of_reassignment.read,
                                            [](FieldRow const&, void const*) { return Node{}; },
                                            version_of_reassignment.schema};

constexpr std::array decommission_fields{
    field<&ScalingDetails::throttle>(
        "throttle", "Limit on each broker's replication traffic for the moving replicas, such as "
                    "\"50MB/s\", like --throttle of kafka-reassign-partitions.sh. Default: none."),
    field<&ScalingDetails::partitions>(
        "partitions", "Your own plan, as in the reassignment file of kafka-reassign-partitions.sh. "
                      "Default: a rack-aware plan that moves few replicas.")
        .as(moved_partition_shape)
        .quiet(),
    several("version", "Format version of the reassignment file. Must be 1.",
            version_of_scaling_plan),
    field<&ScalingDetails::reassign>("reassign", "If false, no replica is moved.").quiet(),
    field<&ScalingDetails::force>(
        "force", "If true, the brokers are removed even if they still have replicas.")
        .quiet(),
};

bool check_scaling_plan(Decoder& decoder, Fields& fields, ScalingDetails& details)
{
    if (details.throttle && details.throttle->bits_per_second < 8)
        decoder.error(*fields.get("throttle"), "the throttle must be at least 1B/s");
    for (char const* const name : {"partitions", "throttle"})
        if (Node const* const given = fields.get(name); given != nullptr && !details.reassign)
            decoder.error(*given, fmt::format(R"("{}" has no effect with "reassign": false)", name),
                          "remove one of them");
    Node const* const partitions = fields.get("partitions");
    if (partitions == nullptr)
        return true;
    if (partitions->kind == Node::Kind::array && partitions->items.empty())
        decoder.error(*partitions, "\"partitions\" must not be empty");
    refuse_duplicate_partitions(decoder, partitions, details.partitions, "reassigned");
    if (std::ranges::any_of(details.partitions,
                            [](MovedPartition const& entry) { return !entry.log_dirs.empty(); }))
        decoder.error(*partitions, "this step cannot choose log directories",
                      R"(use "any" in "log_dirs", or a separate "reassign" step)");
    return true;
}

constexpr Shape decommission_shape =
    shape<ScalingDetails, check_scaling_plan>("a decommission step", decommission_fields);
constexpr Shape add_broker_shape = shape<ScalingDetails, check_scaling_plan>(
    "an add-broker step", std::span{decommission_fields}.first(decommission_fields.size() - 1));

// -- elect-leaders

constexpr std::array elect_leaders_fields{
    field<&ElectLeadersDetails::unclean>(
        "type",
        "Election type: \"preferred\" elects the first replica of the assignment; \"unclean\" lets "
        "a partition without a leader elect a live replica from outside the ISR.")
        .words("preferred unclean"),
    field<&ElectLeadersDetails::topic>("topic",
                                       "Topic in which to elect leaders. Default: all topics.")
        .as(types::used_topic),
    field<&ElectLeadersDetails::partition>(
        "partition", "Partition of `topic` for which to elect a leader. Default: all partitions.")
        .within(0, partition_max),
};

bool check_elect_leaders(Decoder& decoder, Fields& fields, ElectLeadersDetails&)
{
    check_partition_has_topic(decoder, fields);
    return true;
}

constexpr Shape elect_leaders_shape =
    shape<ElectLeadersDetails, check_elect_leaders>("an elect-leaders step", elect_leaders_fields);

constexpr std::array partition_rows{
    DetailsRow{Verb::create_topic, alternative<Details, CreateTopicDetails>(create_topic_shape),
               "for example, \"with\": { \"topic\": \"late\", \"partitions\": 3 }"},
    DetailsRow{Verb::elect_leaders, alternative<Details, ElectLeadersDetails>(elect_leaders_shape)},
    DetailsRow{Verb::delete_topic, alternative<Details, DeleteTopicDetails>(delete_topic_shape),
               "for example, \"with\": { \"topic\": \"orders\" }"},
    DetailsRow{Verb::delete_records,
               alternative<Details, DeleteRecordsDetails>(delete_records_shape),
               "for example, \"with\": { \"topic\": \"orders\", \"offset\": 100 }"},
    DetailsRow{Verb::add_partitions,
               alternative<Details, AddPartitionsDetails>(add_partitions_shape),
               "for example, \"with\": { \"topic\": \"orders\", \"partitions\": 6 }"},
    DetailsRow{Verb::reassign, alternative<Details, ReassignDetails>(reassign_shape),
               "use the contents of a Kafka reassignment file, or { \"topic\": \"orders\", "
               "\"random\": true }"},
    DetailsRow{Verb::add_broker, alternative<Details, ScalingDetails>(add_broker_shape)},
    DetailsRow{Verb::decommission, alternative<Details, ScalingDetails>(decommission_shape)},
};

}  // namespace

std::span<DetailsRow const> details_of_partitions() { return partition_rows; }

}  // namespace odradek::kafka
