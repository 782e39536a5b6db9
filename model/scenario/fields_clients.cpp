// What the verbs take that are done to workloads, consumers and groups.
#include <array>
#include <limits>

#include <fmt/format.h>

#include "model/scenario/decoder.h"
#include "model/scenario/details.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"
#include "model/text/datetime.h"

namespace odradek::kafka {

namespace {

constexpr std::int32_t clients_max = 100'000;

// -- set-workload

constexpr std::array set_workload_fields{
    field<&SetWorkloadDetails::workload>("workload", "Which.")
        .as(types::used_workload)
        .needed("the name of a workload"),
    field<&SetWorkloadDetails::rate>("rate", "Of a producer.").whole(types::pace),
    field<&SetWorkloadDetails::members>("members", "So many from here on; the last come and go.")
        .within(0, clients_max),
    field<&SetWorkloadDetails::processing>("processing", "How long it works on each poll."),
    field<&SetWorkloadDetails::processing>("processingPerRecord", "Instead: on each record."),
    field<&SetWorkloadDetails::paused>("paused", "pause() and resume() of all that it has."),
    field<&SetWorkloadDetails::member>("member", "Only this one works, or pauses, otherwise.")
        .within(0, clients_max),
};

void check_set_producer(Decoder& decoder, Fields& fields, std::string const& name)
{
    for (char const* const of_readers :
         {"members", "processing", "processingPerRecord", "paused", "member"})
        if (Node const* const given = fields.get(of_readers))
            decoder.error(*given, fmt::format("{} sends records", name),
                          "of a producer only the \"rate\" can be set");
    if (fields.get("rate") == nullptr)
        decoder.error(fields.node(), "to which rate?", "such as \"rate\": \"100/s\"");
}

bool check_set_workload(Decoder& decoder, Fields& fields, SetWorkloadDetails& details)
{
    details.per_record = is_per_record(decoder, fields);
    Workload* const of = decoder.workload_named(details.workload);
    if (of == nullptr)
        return true;
    if (std::holds_alternative<ProducerWorkload>(of->is)) {
        check_set_producer(decoder, fields, details.workload);
        return true;
    }
    if (std::holds_alternative<TransformWorkload>(of->is)) {
        decoder.error(fields.node(),
                      fmt::format("{} works on what comes, as fast as it can", details.workload),
                      "set the rate of who sends to its topics");
        return true;
    }
    if (Node const* const rate = fields.get("rate"))
        decoder.error(*rate, fmt::format("{} reads, and has no rate", details.workload),
                      "\"members\", \"processing\" and \"paused\" can be set");
    else if (!details.members && !details.processing && !details.paused && fields.is_sound())
        decoder.error(fields.node(), "this step sets nothing",
                      "say \"members\": 5, \"processing\": \"2s\" or \"paused\": true");
    if (fields.get("members") != nullptr && fields.get("member") != nullptr)
        decoder.error(*fields.get("member"), "\"members\" concerns all of them", "leave one out");
    of->later = std::max(of->later, details.members.value_or(0) - of->count);
    return true;
}

void tidy_set_workload(SetWorkloadDetails const& details, Node& json)
{
    keep_one_processing(details.per_record, json);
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
    field<&SeekDetails::topic>("topic", "Without it, in all that it has.").as(types::used_topic),
    field<&SeekDetails::partition>("partition", "In this one alone.").within(0, 1'000'000),
    field<&SeekDetails::to>("to", "An offset, the beginning or the end.")
        .needed("an offset, \"beginning\" or \"end\""),
};

bool check_seek(Decoder& decoder, Fields& fields, SeekDetails&)
{
    Node const* const partition = fields.get("partition");
    if (partition != nullptr && fields.get("topic") == nullptr)
        decoder.error(*partition, "a partition of which topic?", "say \"topic\"");
    return true;
}

constexpr Shape seek_shape = shape<SeekDetails, check_seek>("a seek step", seek_fields);

constexpr std::array bounce_fields{
    field<&BounceDetails::each>("each", "From one to the next."),
    field<&BounceDetails::down>("down", "How long each is gone."),
    field<&BounceDetails::kill>("kill", "Else each is closed in order."),
};
constexpr Shape bounce_shape = shape<BounceDetails>("a bounce step", bounce_fields);

// -- reset-offsets: to where is said in one of four ways

using WhereTo = NewOffsets::Kind;

constexpr std::int64_t offset_max = std::numeric_limits<std::int64_t>::max();

constexpr FieldType to_offset{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        auto& to = *static_cast<NewOffsets*>(into);
        if (node.kind == Node::Kind::string) {
            auto const name = decoder.choice(node, {"earliest", "latest", "current"});
            to.kind = static_cast<WhereTo>(name.value_or(0));
            return name.has_value();
        }
        auto const offset = decoder.integer(node, 0, offset_max);
        to = {WhereTo::offset, offset.value_or(0)};
        return offset.has_value();
    },
    [](FieldRow const&, void const* from) {
        auto const& to = *static_cast<NewOffsets const*>(from);
        return to.kind == WhereTo::earliest  ? text_node("earliest")
               : to.kind == WhereTo::latest  ? text_node("latest")
               : to.kind == WhereTo::current ? text_node("current")
               : to.kind == WhereTo::offset  ? number_node(to.value)
                                             : Node{};
    },
    R"({"anyOf": [ {"enum": ["earliest", "latest", "current"]}, {"type": "integer", "minimum": 0} ]})"};

constexpr FieldType to_datetime{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        auto const ms = datetime_ms(decoder.string(node).value_or(""));
        if (!ms)
            decoder.error(node, "this is no date and time", "such as \"2024-01-01T00:00:30.000\"");
        *static_cast<NewOffsets*>(into) = {WhereTo::time, ms.value_or(0)};
        return ms.has_value();
    },
    [](FieldRow const&, void const* from) {
        auto const& to = *static_cast<NewOffsets const*>(from);
        return to.kind == WhereTo::time ? text_node(datetime_text(to.value)) : Node{};
    },
    R"({"type": "string"})"};

constexpr FieldType by_duration{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        auto const ago = decoder.duration(node);
        *static_cast<NewOffsets*>(into) = {WhereTo::ago,
                                           ago.value_or(sim::Duration{}).ns / 1'000'000};
        return ago.has_value();
    },
    [](FieldRow const&, void const* from) {
        auto const& to = *static_cast<NewOffsets const*>(from);
        return to.kind == WhereTo::ago
                   ? text_node(duration_text(sim::Duration{to.value * 1'000'000}))
                   : Node{};
    },
    "#duration"};

constexpr FieldType shift_by{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        auto const by = decoder.integer(node, -offset_max, offset_max);
        *static_cast<NewOffsets*>(into) = {WhereTo::shift_by, by.value_or(0)};
        return by.has_value();
    },
    [](FieldRow const&, void const* from) {
        auto const& to = *static_cast<NewOffsets const*>(from);
        return to.kind == WhereTo::shift_by ? number_node(to.value) : Node{};
    },
    R"({"type": "integer"})"};

constexpr std::array reset_offsets_fields{
    field<&ResetOffsetsDetails::group>("group", "Whose.")
        .as(types::group_name)
        .needed("the name of the group"),
    field<&ResetOffsetsDetails::topics>("topics", "Without it, all that it has committed.")
        .whole(types::topics_of_group)
        .quiet(),
    field<&ResetOffsetsDetails::to>("to", "An offset, or where it is.").as(to_offset).varies(),
    field<&ResetOffsetsDetails::to>("toDatetime", "The first record of then or later.")
        .as(to_datetime),
    field<&ResetOffsetsDetails::to>("byDuration", "So long ago.").as(by_duration),
    field<&ResetOffsetsDetails::to>("shiftBy", "So many on, or back.").as(shift_by),
};

bool check_reset_offsets(Decoder& decoder, Fields& fields, ResetOffsetsDetails&)
{
    int given = 0;
    for (char const* const way : {"to", "toDatetime", "byDuration", "shiftBy"})
        given += fields.get(way) != nullptr ? 1 : 0;
    if (given != 1)
        decoder.error(fields.node(), given == 0 ? "to where?" : "only one can say to where",
                      "\"to\": \"earliest\", \"latest\", \"current\" or an offset; "
                      "\"toDatetime\", \"byDuration\" or \"shiftBy\"");
    return true;
}

constexpr Shape reset_offsets_shape =
    shape<ResetOffsetsDetails, check_reset_offsets>("a reset-offsets step", reset_offsets_fields)
        .schema(R"({"oneOf": [ {"required": ["to"]}, {"required": ["toDatetime"]},
    {"required": ["byDuration"]}, {"required": ["shiftBy"]} ]})");

// -- delete-offsets, delete-group

constexpr std::array delete_offsets_fields{
    field<&DeleteOffsetsDetails::group>("group", "Whose.")
        .as(types::group_name)
        .needed("the name of the group"),
    field<&DeleteOffsetsDetails::topics>("topics", "Of these topics.")
        .whole(types::topics_of_group)
        .needed("such as [\"orders\"]"),
};
constexpr Shape delete_offsets_shape =
    shape<DeleteOffsetsDetails>("a delete-offsets step", delete_offsets_fields);

constexpr std::array delete_group_fields{field<&DeleteGroupDetails::group>("group", "Its name.")
                                             .as(types::group_name)
                                             .needed("the name of the group")};
constexpr Shape delete_group_shape =
    shape<DeleteGroupDetails>("a delete-group step", delete_group_fields);

constexpr std::array client_rows{
    DetailsRow{Verb::set_workload, alternative<Details, SetWorkloadDetails>(set_workload_shape),
               "such as \"with\": { \"workload\": \"shop\", \"rate\": \"100/s\" }"},
    DetailsRow{Verb::seek, alternative<Details, SeekDetails>(seek_shape),
               "such as \"with\": { \"to\": \"beginning\" }"},
    DetailsRow{Verb::bounce, alternative<Details, BounceDetails>(bounce_shape)},
    DetailsRow{Verb::reset_offsets, alternative<Details, ResetOffsetsDetails>(reset_offsets_shape),
               "such as \"with\": { \"group\": \"billing\", \"to\": \"earliest\" }"},
    DetailsRow{Verb::delete_offsets,
               alternative<Details, DeleteOffsetsDetails>(delete_offsets_shape),
               "such as \"with\": { \"group\": \"billing\", \"topics\": [\"orders\"] }"},
    DetailsRow{Verb::delete_group, alternative<Details, DeleteGroupDetails>(delete_group_shape),
               "such as \"with\": { \"group\": \"billing\" }"},
};

// -- Topics of a group: ["orders"], or [{ "topic": "orders", "partitions": [0, 1] }]

constexpr std::array some_partitions_fields{
    field<&PartitionsOfTopic::topic>("topic", "Whose.")
        .as(types::used_topic)
        .needed("the name of a topic"),
    field<&PartitionsOfTopic::partitions>("partitions", "Which.")
        .within(0, 1'000'000)
        .needed("such as [0, 1]"),
};
constexpr Shape some_partitions_shape =
    shape<PartitionsOfTopic>("partitions of a topic", some_partitions_fields);

bool read_topics_of_group(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    if (!decoder.is_array(node, field.name))
        return false;
    for (Node const& item : node.items) {
        PartitionsOfTopic& one = static_cast<std::vector<PartitionsOfTopic>*>(into)->emplace_back();
        if (item.kind == Node::Kind::string)
            types::used_topic.read(decoder, item, field, &one.topic);
        else
            decoder.read(item, some_partitions_shape, &one);
    }
    return true;
}

Node write_topics_of_group(FieldRow const&, void const* from)
{
    std::vector<Node> list;
    for (auto const& one : *static_cast<std::vector<PartitionsOfTopic> const*>(from))
        list.push_back(one.partitions.empty() ? text_node(one.topic)
                                              : write(some_partitions_shape, &one));
    return array_node(std::move(list));
}

}  // namespace

namespace types {
FieldType const topics_of_group{read_topics_of_group, write_topics_of_group,
                                R"({"type": "array", "items": {"anyOf": [ {"type": "string"},
    {"type": "object", "required": ["topic", "partitions"], "additionalProperties": false,
      "properties": {"topic": {"type": "string"},
        "partitions": {"type": "array", "items": {"type": "integer", "minimum": 0}}}} ]}})"};
}  // namespace types

std::span<DetailsRow const> details_of_clients() { return client_rows; }

}  // namespace odradek::kafka
