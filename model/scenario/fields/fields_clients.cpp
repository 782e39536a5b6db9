// The parameters of actions on workloads, consumers and groups.
#include <array>
#include <limits>

#include <fmt/format.h>

#include "model/base/text/datetime.h"
#include "model/scenario/conditions/needs.h"
#include "model/scenario/decoder.h"
#include "model/scenario/named_subject.h"
#include "model/scenario/sections/details.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

constexpr std::int32_t clients_max = 100'000;

// -- set-workload

constexpr std::array set_workload_fields{
    field<&SetWorkloadDetails::workload>("workload", "Name of the workload to change.")
        .as(types::used_workload)
        .needed("specify a workload name"),
    field<&SetWorkloadDetails::rate>(
        "rate", "New send rate of each producer, such as \"100/s\", or \"unlimited\". Required for "
                "producer workloads and not allowed for others.")
        .whole(types::pace),
    field<&SetWorkloadDetails::members>("members",
                                        "New number of consumers, or of members of a transform. "
                                        "Those with the highest indexes are started or stopped.")
        .within(0, clients_max),
    field<&SetWorkloadDetails::processing>(
        "processing", "Time that the application spends processing the records of one poll()."),
    field<&SetWorkloadDetails::processing>("processingPerRecord",
                                           "Time that the application spends processing each "
                                           "record. Mutually exclusive with `processing`."),
    field<&SetWorkloadDetails::paused>("paused",
                                       "If true, the consumers call pause() on all assigned "
                                       "partitions. If false, they call resume()."),
    field<&SetWorkloadDetails::member>("member",
                                       "Index of the one consumer whose processing time or paused "
                                       "state changes. Default: all consumers of the workload.")
        .within(0, clients_max),
};

void check_set_producer(Decoder& decoder, Fields& fields, std::string const& name)
{
    for (char const* const reader_field :
         {"members", "processing", "processingPerRecord", "paused", "member"})
        if (Node const* const given = fields.get(reader_field))
            decoder.error(*given, fmt::format("{} is a producer workload", name),
                          "only its \"rate\" can be changed");
    if (fields.get("rate") == nullptr)
        decoder.error(fields.node(), "set-workload needs \"rate\" for a producer workload",
                      "for example, \"rate\": \"100/s\"");
}

void warn_of_shared_transactional_id(Decoder& decoder, Node const& members,
                                     Workload const& workload)
{
    if (std::string const id = transactional_id_of(workload);
        !id.empty() && !id.contains("{member}"))
        decoder.warning(members, "all members share one transactional.id and will fence each other",
                        fmt::format(R"(use "transactionalId": "{}-{{member}}")", id));
}

bool check_set_workload(Decoder& decoder, Fields& fields, SetWorkloadDetails& details)
{
    details.per_record = is_per_record(decoder, fields);
    Workload* const workload = decoder.workload_named(details.workload);
    if (workload == nullptr)
        return true;
    if (workload->is_scripted) {
        decoder.error(fields.node(),
                      fmt::format("{} is a scripted client, which set-workload cannot change",
                                  workload->name),
                      R"(use the action "call")");
        return true;
    }
    if (std::holds_alternative<ProducerWorkload>(workload->is)) {
        check_set_producer(decoder, fields, details.workload);
        return true;
    }
    if (std::holds_alternative<ExternalWorkload>(workload->is)) {
        decoder.error(fields.node(),
                      fmt::format("{} is {} workload, which set-workload cannot change",
                                  details.workload,
                                  workload->is_program() ? "a program" : "an external"));
        return true;
    }
    auto const* const reader = std::get_if<ReaderWorkload>(&workload->is);
    if (Node const* const rate = fields.get("rate"))
        decoder.error(*rate,
                      fmt::format("{} is a {} workload and has no rate", details.workload,
                                  reader != nullptr ? "consumer" : "transform"),
                      "set \"members\", \"processing\" or \"paused\" instead");
    else if (!details.members && !details.processing && !details.paused && fields.is_sound())
        decoder.error(fields.node(), "this step changes nothing",
                      "set \"members\": 5, \"processing\": \"2s\" or \"paused\": true");
    if (fields.get("members") != nullptr && fields.get("member") != nullptr)
        decoder.error(*fields.get("member"), "\"members\" and \"member\" are mutually exclusive",
                      "remove one of them");
    if (reader != nullptr && reader->share)
        fields.refuse("paused", "a share consumer has no pause()",
                      "change \"members\" or \"processing\" instead");
    if (reader == nullptr && workload->count <= 1 && details.members > 1)
        warn_of_shared_transactional_id(decoder, *fields.get("members"), *workload);
    workload->later = std::max(workload->later, details.members.value_or(0) - workload->count);
    return true;
}

void tidy_set_workload(SetWorkloadDetails const& details, Node& json)
{
    omit_unused_processing_field(details.per_record, json);
    if (details.members || details.processing || details.paused)
        leave_out(json, "rate");
}

constexpr Shape set_workload_shape =
    shape<SetWorkloadDetails, check_set_workload>("a set-workload step", set_workload_fields)
        .tidied<SetWorkloadDetails, tidy_set_workload>()
        .schema(R"({"anyOf": [ {"required": ["rate"]}, {"required": ["members"]},
    {"required": ["processing"]}, {"required": ["processingPerRecord"]},
    {"required": ["paused"]} ]})");

// -- seek, bounce

constexpr std::array seek_fields{
    field<&SeekDetails::topic>("topic", "Topic in which to seek. Default: all assigned topics.")
        .as(types::used_topic),
    field<&SeekDetails::partition>(
        "partition", "Partition of `topic` in which to seek. Default: all assigned partitions.")
        .within(0, 1'000'000),
    field<&SeekDetails::to>("to",
                            "New position of the consumer: an offset, \"beginning\" or \"end\".")
        .needed("specify an offset, \"beginning\" or \"end\""),
};

bool check_seek(Decoder& decoder, Fields& fields, SeekDetails&)
{
    Node const* const partition = fields.get("partition");
    if (partition != nullptr && fields.get("topic") == nullptr)
        decoder.error(*partition, "\"partition\" requires a topic", "add \"topic\"");
    return true;
}

constexpr Shape seek_shape = shape<SeekDetails, check_seek>("a seek step", seek_fields);

constexpr std::array bounce_fields{
    field<&BounceDetails::each>("each", "Interval between the restarts of consecutive clients."),
    field<&BounceDetails::down>("down", "Downtime of each client before it restarts."),
    field<&BounceDetails::kill>(
        "kill", "If true, each client is killed. If false, it is closed gracefully."),
};
constexpr Shape bounce_shape = shape<BounceDetails>("a bounce step", bounce_fields);

// -- reset-offsets: one of four fields gives the target

using ResetKind = NewOffsets::Kind;

constexpr std::int64_t offset_max = std::numeric_limits<std::int64_t>::max();

constexpr FieldType to_offset{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        auto& to = *static_cast<NewOffsets*>(into);
        if (node.kind == Node::Kind::string) {
            auto const name = decoder.choice(node, {"earliest", "latest", "current"});
            to.kind = static_cast<ResetKind>(name.value_or(0));
            return name.has_value();
        }
        auto const offset = decoder.integer(node, 0, offset_max);
        to = {ResetKind::offset, offset.value_or(0)};
        return offset.has_value();
    },
    [](FieldRow const&, void const* from) {
        auto const& to = *static_cast<NewOffsets const*>(from);
        return to.kind == ResetKind::earliest  ? text_node("earliest")
               : to.kind == ResetKind::latest  ? text_node("latest")
               : to.kind == ResetKind::current ? text_node("current")
               : to.kind == ResetKind::offset  ? number_node(to.value)
                                               : Node{};
    },
    R"({"anyOf": [ {"enum": ["earliest", "latest", "current"]}, {"type": "integer", "minimum": 0} ]})"};

constexpr FieldType to_datetime{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        auto const ms = datetime_ms(decoder.string(node).value_or(""));
        if (!ms)
            decoder.error(node, "invalid date and time",
                          "for example, \"2024-01-01T00:00:30.000\"");
        *static_cast<NewOffsets*>(into) = {ResetKind::time, ms.value_or(0)};
        return ms.has_value();
    },
    [](FieldRow const&, void const* from) {
        auto const& to = *static_cast<NewOffsets const*>(from);
        return to.kind == ResetKind::time ? text_node(datetime_text(to.value)) : Node{};
    },
    R"({"type": "string"})"};

constexpr FieldType by_duration{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        auto const ago = decoder.duration(node);
        *static_cast<NewOffsets*>(into) = {ResetKind::ago,
                                           ago.value_or(sim::Duration{}).ns / 1'000'000};
        return ago.has_value();
    },
    [](FieldRow const&, void const* from) {
        auto const& to = *static_cast<NewOffsets const*>(from);
        return to.kind == ResetKind::ago
                   ? text_node(duration_text(sim::Duration{to.value * 1'000'000}))
                   : Node{};
    },
    "#duration"};

constexpr FieldType shift_by{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        auto const by = decoder.integer(node, -offset_max, offset_max);
        *static_cast<NewOffsets*>(into) = {ResetKind::shift_by, by.value_or(0)};
        return by.has_value();
    },
    [](FieldRow const&, void const* from) {
        auto const& to = *static_cast<NewOffsets const*>(from);
        return to.kind == ResetKind::shift_by ? number_node(to.value) : Node{};
    },
    R"({"type": "integer"})"};

constexpr std::array reset_offsets_fields{
    field<&ResetOffsetsDetails::group>("group", "Consumer or share group to reset.")
        .as(types::group_name)
        .needed("specify a group ID"),
    field<&ResetOffsetsDetails::topics>(
        "topics",
        "Topics to reset, each given as a name or as an object with `topic` and `partitions`. "
        "Default: all partitions for which the group has committed offsets.")
        .whole(types::topics_of_group)
        .quiet(),
    field<&ResetOffsetsDetails::to>(
        "to", "Reset to this offset, or to \"earliest\" (the log start), \"latest\" (the log end) "
              "or \"current\" (the committed offset).")
        .as(to_offset)
        .varies(),
    field<&ResetOffsetsDetails::to>("toDatetime",
                                    "Reset to the first record with a timestamp at or after this "
                                    "time, such as \"2024-01-01T00:00:30.000\".")
        .as(to_datetime),
    field<&ResetOffsetsDetails::to>("byDuration", "Reset to the first record with a timestamp at "
                                                  "or after the current time minus this duration.")
        .as(by_duration),
    field<&ResetOffsetsDetails::to>(
        "shiftBy", "Number to add to each committed offset. A negative number rewinds the group.")
        .as(shift_by),
};

bool check_reset_offsets(Decoder& decoder, Fields& fields, ResetOffsetsDetails& reset)
{
    if (assigns_partitions(decoder.scenario(), reset.group))
        decoder.error(fields.node(),
                      "a reset is not simulated for a group whose consumers call assign()",
                      "use a seek step");
    int given = 0;
    for (char const* const name : {"to", "toDatetime", "byDuration", "shiftBy"})
        given += fields.get(name) != nullptr ? 1 : 0;
    if (given != 1)
        decoder.error(fields.node(),
                      given == 0 ? "the new offsets are not specified"
                                 : "the new offsets are specified in more than one way",
                      "set exactly one of \"to\" (\"earliest\", \"latest\", \"current\" or an "
                      "offset), \"toDatetime\", \"byDuration\" and \"shiftBy\"");
    return true;
}

constexpr Shape reset_offsets_shape =
    shape<ResetOffsetsDetails, check_reset_offsets>("a reset-offsets step", reset_offsets_fields)
        .schema(R"({"oneOf": [ {"required": ["to"]}, {"required": ["toDatetime"]},
    {"required": ["byDuration"]}, {"required": ["shiftBy"]} ]})");

// -- delete-offsets, delete-group

constexpr std::array delete_offsets_fields{
    field<&DeleteOffsetsDetails::group>("group",
                                        "Consumer or share group whose offsets are deleted.")
        .as(types::group_name)
        .needed("specify a group ID"),
    field<&DeleteOffsetsDetails::topics>("topics",
                                         "Topics whose committed offsets are deleted, each given "
                                         "as a name or as an object with `topic` and `partitions`.")
        .whole(types::topics_of_group)
        .needed("for example, [\"orders\"]"),
};
constexpr Shape delete_offsets_shape =
    shape<DeleteOffsetsDetails>("a delete-offsets step", delete_offsets_fields);

constexpr std::array delete_group_fields{
    field<&DeleteGroupDetails::group>("group", "Consumer or share group to delete.")
        .as(types::group_name)
        .needed("specify a group ID")};
constexpr Shape delete_group_shape =
    shape<DeleteGroupDetails>("a delete-group step", delete_group_fields);

constexpr std::array client_rows{
    DetailsRow{Verb::set_workload, alternative<Details, SetWorkloadDetails>(set_workload_shape),
               "for example, \"with\": { \"workload\": \"shop\", \"rate\": \"100/s\" }"},
    DetailsRow{Verb::seek, alternative<Details, SeekDetails>(seek_shape),
               "for example, \"with\": { \"to\": \"beginning\" }"},
    DetailsRow{Verb::bounce, alternative<Details, BounceDetails>(bounce_shape)},
    DetailsRow{Verb::reset_offsets, alternative<Details, ResetOffsetsDetails>(reset_offsets_shape),
               "for example, \"with\": { \"group\": \"billing\", \"to\": \"earliest\" }"},
    DetailsRow{Verb::delete_offsets,
               alternative<Details, DeleteOffsetsDetails>(delete_offsets_shape),
               "for example, \"with\": { \"group\": \"billing\", \"topics\": [\"orders\"] }"},
    DetailsRow{Verb::delete_group, alternative<Details, DeleteGroupDetails>(delete_group_shape),
               "for example, \"with\": { \"group\": \"billing\" }"},
};

// -- Topics of a group: ["orders"], or [{ "topic": "orders", "partitions": [0, 1] }]

constexpr std::array some_partitions_fields{
    field<&PartitionsOfTopic::topic>("topic", "Name of the topic.")
        .as(types::used_topic)
        .needed("specify a topic name"),
    field<&PartitionsOfTopic::partitions>("partitions", "Partition numbers within the topic.")
        .within(0, 1'000'000)
        .needed("for example, [0, 1]"),
};
constexpr Shape some_partitions_shape =
    shape<PartitionsOfTopic>("an entry of \"topics\"", some_partitions_fields);

bool read_topics_of_group(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    if (!decoder.is_array(node, field.name))
        return false;
    for (Node const& item : node.items) {
        PartitionsOfTopic& entry =
            static_cast<std::vector<PartitionsOfTopic>*>(into)->emplace_back();
        if (item.kind == Node::Kind::string)
            types::used_topic.read(decoder, item, field, &entry.topic);
        else
            decoder.read(item, some_partitions_shape, &entry);
    }
    return true;
}

Node write_topics_of_group(FieldRow const&, void const* from)
{
    std::vector<Node> list;
    for (auto const& entry : *static_cast<std::vector<PartitionsOfTopic> const*>(from))
        list.push_back(entry.partitions.empty() ? text_node(entry.topic)
                                                : write(some_partitions_shape, &entry));
    return array_node(std::move(list));
}

}  // namespace

namespace types {
FieldType const topics_of_group{read_topics_of_group, write_topics_of_group,
                                R"({"type": "array", "items": {"anyOf": [ {"type": "string"},
    {"type": "object", "required": ["topic", "partitions"], "additionalProperties": false,
      "properties": {"topic": {"type": "string", "description": "Name of the topic."},
        "partitions": {"type": "array", "description": "Partition numbers within the topic.",
          "items": {"type": "integer", "minimum": 0}}}} ]}})"};
}  // namespace types

std::span<DetailsRow const> details_of_clients() { return client_rows; }

}  // namespace odradek::kafka
