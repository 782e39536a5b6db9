// The parameters of the action `call`.
#include <array>

#include <fmt/format.h>

#include "model/base/text/encodings.h"
#include "model/base/text/utf8.h"
#include "model/scenario/decoder.h"
#include "model/scenario/sections/calls.h"
#include "model/scenario/sections/details.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

// -- Keys and values

bool read_call_bytes(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    auto& bytes = *static_cast<std::optional<std::string>*>(into);
    if (node.kind == Node::Kind::null)
        return true;
    if (node.kind == Node::Kind::string)
        bytes = node.text;
    else if (Member const* const encoded = node.member("base64");
             encoded != nullptr && node.members.size() == 1 &&
             encoded->value.kind == Node::Kind::string)
        bytes = base64_decoded(encoded->value.text);
    if (!bytes)
        decoder.error(node, fmt::format("invalid \"{}\"", field.name),
                      R"(use a string, null, or { "base64": "AAE=" })");
    return bytes.has_value();
}

Node write_call_bytes(FieldRow const&, void const* from)
{
    auto const& bytes = *static_cast<std::optional<std::string> const*>(from);
    if (!bytes)
        return {};
    return utf8_until(*bytes) == bytes->size()
               ? text_node(*bytes)
               : object_node({{"base64", text_node(base64(*bytes))}});
}

constexpr FieldType call_bytes{read_call_bytes, write_call_bytes, R"({"anyOf": [
    {"type": ["string", "null"]},
    {"type": "object", "required": ["base64"], "additionalProperties": false,
     "properties": {"base64": {"type": "string"}}}]})"};

constexpr FieldType header_key_type{
    [](Decoder& decoder, Node const& node, FieldRow const& field, void* into) {
        return types::text.read(decoder, node, field, into);
    },
    name_node, R"({"type": "string"})"};

constexpr std::array call_header_fields{
    field<&CallHeader::key>("key", "Name of the header.")
        .as(header_key_type)
        .needed("specify the header's name"),
    field<&CallHeader::value>("value", "Value of the header. Default: null.").whole(call_bytes),
};
constexpr Shape call_header_shape = shape<CallHeader>("a header", call_header_fields);

// -- Partitions and offsets. Their topics need not exist, so that a test can try that.

constexpr std::array named_partition_fields{
    field<&NamedPartition::topic>("topic", "Name of the topic.").needed("specify a topic name"),
    field<&NamedPartition::partition>("partition", "Number of the partition.")
        .from(0)
        .needed("specify a partition number"),
};
constexpr Shape named_partition_shape =
    shape<NamedPartition>("a partition", named_partition_fields);

constexpr std::array named_offset_fields{
    among<&NamedOffset::at>(named_partition_shape),
    field<&NamedOffset::offset>("offset", "Offset of the next record to process.")
        .from(0)
        .needed("specify an offset"),
};
constexpr Shape named_offset_shape = shape<NamedOffset>("an offset", named_offset_fields);

// -- The call

constexpr FieldRow for_transaction_offsets(FieldRow const& row)
{
    return row.only(CallMethod::send_offsets_to_transaction).quiet();
}

constexpr std::array call_fields{
    field<&CallDetails::method>(
        "method", "Method of Kafka's Java client to call. \"open\" creates a new instance of a "
                  "closed client, and \"end-listener\" returns from a rebalance listener.")
        .words(call_method_names)
        .needed("name a method, such as \"send\" or \"poll\""),
    field<&CallDetails::topic>("topic", "Topic of the record to send.")
        .only(CallMethod::send)
        .needed("specify a topic name"),
    field<&CallDetails::partition>("partition",
                                   "Partition of the record. Default: the partitioner's choice.")
        .from(0)
        .only(CallMethod::send),
    field<&CallDetails::key>("key", "Key of the record. Default: null.")
        .whole(call_bytes)
        .only(CallMethod::send),
    field<&CallDetails::value>("value", "Value of the record. Default: null, a tombstone.")
        .whole(call_bytes)
        .only(CallMethod::send),
    field<&CallDetails::headers>("headers", "Headers of the record.")
        .as(call_header_shape)
        .only(CallMethod::send)
        .quiet(),
    field<&CallDetails::topics>("topics", "Topics to subscribe to. An empty array unsubscribes.")
        .only(CallMethod::subscribe)
        .needed("specify an array of topic names, such as [\"orders\"]"),
    field<&CallDetails::has_listener>(
        "listener", "If true, each rebalance callback makes the next calls with `inListener`, up "
                    "to an \"end-listener\", and waits for them if necessary.")
        .only(CallMethod::subscribe)
        .quiet(),
    field<&CallDetails::partitions>(
        "partitions", "Partitions to which the call applies. For \"seek\", an empty array stands "
                      "for all assigned partitions.")
        .as(named_partition_shape)
        .only(CallMethod::assign, CallMethod::seek, CallMethod::pause, CallMethod::resume,
              CallMethod::position, CallMethod::committed)
        .needed(R"(for example, [{ "topic": "orders", "partition": 0 }])"),
    field<&CallDetails::to>("to", "New position: an offset, \"beginning\" or \"end\".")
        .only(CallMethod::seek)
        .needed("specify an offset, \"beginning\" or \"end\""),
    field<&CallDetails::timeout>("timeout", "Longest time for which poll() waits for records.")
        .only(CallMethod::poll)
        .needed("for example, \"1s\""),
    field<&CallDetails::offsets>("offsets",
                                 "Offsets to commit. A consumer's default: its positions.")
        .as(named_offset_shape)
        .only(CallMethod::commit_sync, CallMethod::commit_async,
              CallMethod::send_offsets_to_transaction),
    for_transaction_offsets(field<&CallDetails::consumer>(
        "consumer", "Scripted consumer whose current group metadata goes with the offsets.")),
    for_transaction_offsets(
        field<&CallDetails::group>("group", "Group of the offsets, instead of `consumer`.")),
    for_transaction_offsets(
        field<&CallDetails::generation>("generation", "Generation or member epoch in `group`.")
            .from(-1)),
    for_transaction_offsets(field<&CallDetails::member_id>("memberId", "Member ID in `group`.")),
    for_transaction_offsets(
        field<&CallDetails::instance_id>("instanceId", "group.instance.id in `group`.")),
    field<&CallDetails::throws>("throws", "If true, the listener ends with an exception.")
        .only(CallMethod::end_listener)
        .quiet(),
    field<&CallDetails::is_in_listener>("inListener",
                                        "If true, the rebalance listener makes this call.")
        .but(CallMethod::end_listener)
        .quiet(),
    field<&CallDetails::error>(
        "error", "Exception with which the call must end, such as \"ProducerFencedException\". "
                 "Any other outcome makes the run inconclusive. Default: it must succeed."),
};

bool check_call(Decoder& decoder, Fields& fields, CallDetails& call)
{
    if (call.method == CallMethod::send_offsets_to_transaction)
        call.has_offsets = fields.need("offsets", "list the offsets to commit") != nullptr;
    else if (call.method == CallMethod::commit_sync || call.method == CallMethod::commit_async)
        call.has_offsets = fields.get("offsets") != nullptr;
    if (!call.consumer.empty())
        for (char const* const name : {"generation", "memberId", "instanceId"})
            fields.refuse(name, fmt::format(R"("{}" cannot be combined with "consumer")", name),
                          R"(use "group")");
    if (std::string problem = call_problem(call); !problem.empty() && fields.is_sound())
        decoder.error(fields.node(), std::move(problem));
    return true;
}

void tidy_call(CallDetails const& call, Node& json)
{
    if (!call.has_offsets)
        leave_out(json, "offsets");
}

constexpr Shape call_shape =
    shape<CallDetails, check_call>("a call", call_fields).kinds().tidied<CallDetails, tidy_call>();

constexpr std::array call_rows{
    DetailsRow{Verb::call, alternative<Details, CallDetails>(call_shape),
               R"(for example, "with": { "method": "poll", "timeout": "1s" })"},
};

Workload const* scripted_workload(Decoder& decoder, std::string const& name)
{
    Workload const* const workload = decoder.workload_named(name);
    return workload != nullptr && workload->is_scripted ? workload : nullptr;
}

}  // namespace

std::span<DetailsRow const> details_of_calls() { return call_rows; }

void check_call_target(Decoder& decoder, Node const& target, Action const& action)
{
    auto const* const call = std::get_if<CallDetails>(&action.with);
    if (call == nullptr || decoder.has_errors())
        return;
    for (SelectorTerm const& term : action.target.terms) {
        Workload const* const workload = term.kind == SelectorKind::client && !term.negated
                                             ? scripted_workload(decoder, term.name)
                                             : nullptr;
        if (workload == nullptr)
            return decoder.error(target, "a call must target a scripted client by its name",
                                 R"(use "client:NAME" for a workload of type )"
                                 R"("scripted-producer" or "scripted-consumer")");
        bool const is_producer = std::holds_alternative<ProducerWorkload>(workload->is);
        if (is_producer ? !is_producer_method(call->method) || call->is_in_listener
                        : !is_consumer_method(call->method))
            decoder.error(target, fmt::format("{} is a {}, which has no {}", workload->name,
                                              is_producer ? "producer" : "consumer",
                                              call->is_in_listener && is_producer
                                                  ? "listener"
                                                  : to_string(call->method)));
    }
    if (call->consumer.empty())
        return;
    Workload const* const named = scripted_workload(decoder, call->consumer);
    auto const* const reader = named != nullptr ? std::get_if<ReaderWorkload>(&named->is) : nullptr;
    if (reader == nullptr || !reader->group)
        decoder.error(target,
                      fmt::format("\"{}\" is not a scripted consumer with a group", call->consumer),
                      R"(correct "consumer", or use "group")");
}

std::optional<CallDetails> read_call(std::string_view json, std::string& problem)
{
    Diagnostics diagnostics;
    CallDetails call;
    if (std::optional<Node> const root =
            parse_json(json, diagnostics.add_text("", json), diagnostics)) {
        ReadOptions const options;
        Decoder(diagnostics, *root, options).read(*root, call_shape, &call);
    }
    if (!diagnostics.has_errors())
        return call;
    Diagnostic const first = diagnostics.sorted().front();
    problem = first.message + (first.suggestion.empty() ? "" : "; " + first.suggestion);
    return std::nullopt;
}

}  // namespace odradek::kafka
