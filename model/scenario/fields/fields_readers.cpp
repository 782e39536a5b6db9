// Workloads of type "reader" (standalone consumers) and "consumer-group".
#include <array>

#include <fmt/format.h>

#include "model/base/config/client_config.h"
#include "model/base/config/values.h"
#include "model/base/protocol/assignor_name.h"
#include "model/base/text/name_pattern.h"
#include "model/scenario/decoder.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

constexpr char const* auto_commit_config_key = "enable.auto.commit";

constexpr FieldRow topics_row =
    field<&ReaderWorkload::topics>(
        "topics", "Topics to consume. A range such as \"t-[0-3]\" expands to several topics.")
        .whole(types::topic_ranges);
constexpr FieldRow processing_row = field<&ReaderWorkload::processing>(
    "processing", "Time that the application spends processing the records of one poll().");
constexpr FieldRow per_record_row = field<&ReaderWorkload::processing>(
    "processingPerRecord", "Time that the application spends processing each record. Mutually "
                           "exclusive with `processing`.");
constexpr FieldRow consumer_row =
    field<&ReaderWorkload::config>("config", "Kafka consumer configuration.")
        .as(types::consumer_config);

// -- Standalone consumers

constexpr std::array reader_fields{
    field<&ReaderWorkload::from>("from",
                                 "Initial position of the consumer: an offset, \"beginning\" or "
                                 "\"end\". By default, auto.offset.reset applies."),
    field<&ReaderWorkload::partitions>(
        "partitions", "Partition numbers to assign in each topic. Default: all partitions.")
        .within(0, 1'000'000)
        .quiet(),
    topics_row.needed("specify an array of topic names, such as [\"orders\"]"),
    processing_row,
    per_record_row,
    consumer_row,
};

bool check_reader(Decoder& decoder, Fields& fields, ReaderWorkload& reader)
{
    check_consumed_topics(decoder, fields);
    reader.per_record = is_per_record(decoder, fields);
    auto const commits = reader.config.find(auto_commit_config_key);
    if (commits != reader.config.end() && commits->second == "true")
        decoder.error(fields.get("config")->member(auto_commit_config_key)->value,
                      "a \"reader\" has no consumer group and cannot commit offsets",
                      "remove this key, or use the type \"consumer-group\"");
    return true;
}

// -- Members of a group

constexpr std::array group_fields{
    field<&ReaderWorkload::group, &GroupSpec::group>("group",
                                                     "ID of the consumer group (group.id).")
        .as(types::group_name)
        .needed("specify a group ID, such as \"billing\""),
    field<&ReaderWorkload::topic_pattern>(
        "topicPattern",
        "Regular expression to subscribe to instead of `topics`. It must match the whole topic "
        "name. With group.protocol=consumer on Kafka 4.0 or later, the brokers evaluate it "
        "(RE2/J); otherwise the consumer does (java.util.regex)."),
    topics_row.quiet(),
    field<&ReaderWorkload::group, &GroupSpec::commit>(
        "commit",
        "Offset commit mode: \"auto\" commits periodically, \"sync\" calls commitSync() after each "
        "poll, \"async\" calls commitAsync(), and \"none\" never commits. Default: \"auto\", or "
        "\"sync\" with enable.auto.commit=false or at-most-once delivery.")
        .words("auto sync async none")
        .varies(),
    field<&ReaderWorkload::group, &GroupSpec::pattern>(
        "pattern", "Delivery semantics: \"at-least-once\" commits offsets after processing the "
                   "records, \"at-most-once\" before.")
        .words("at-least-once at-most-once"),
    field<&ReaderWorkload::group, &GroupSpec::offset>(
        "commitOffset",
        "Offset to commit: \"position\" is the consumer's position, as in the Java client; "
        "\"last-record\" is the offset of the last record plus one, as in librdkafka.")
        .words("position last-record"),
    processing_row,
    per_record_row,
    field<&ReaderWorkload::poll_timeout>(
        "pollTimeout", "Timeout passed to poll(). While a member of a classic group is discovering "
                       "its coordinator, each call blocks for the full timeout.")
        .as(types::poll_timeout),
    field<&ReaderWorkload::work>(
        "work",
        "Threading model of the application: \"between-polls\" processes records on the polling "
        "thread; \"paused\" uses a worker thread and keeps polling with the partitions paused; "
        "\"handed-over\" uses a worker thread and keeps fetching records.")
        .words("between-polls paused handed-over"),
    consumer_row,
};

// Derives enable.auto.commit from "commit", and rejects a contradicting value.
void resolve_auto_commit(Decoder& decoder, Fields& fields, ReaderWorkload& reader)
{
    bool const is_automatic = reader.group->commit == GroupSpec::Commit::automatic;
    Node const* const given = fields.get("config");
    auto const configured = reader.config.find(auto_commit_config_key);
    Node const* const commit = fields.get("commit");
    if (configured != reader.config.end() &&
        (lower(configured->second) == "true") != is_automatic && fields.is_sound("commit"))
        decoder.error(
            given->member(auto_commit_config_key)->value,
            commit == nullptr
                ? R"(enable.auto.commit contradicts "pattern": "at-most-once")"
                : fmt::format(R"(enable.auto.commit contradicts "commit": "{}")", commit->text),
            "remove one of them");
    check_member_config(decoder, given != nullptr ? *given : fields.node(), reader.config);
    reader.config[auto_commit_config_key] = is_automatic ? "true" : "false";
}

// The syntax is that of subscribe(SubscriptionPattern) if the brokers support it, and otherwise
// that of subscribe(Pattern).
void check_pattern(Decoder& decoder, Node const& given, ReaderWorkload const& reader)
{
    ConsumerConfig const config = resolve_consumer_config(decoder.kafka(), reader.config);
    bool const by_broker = config.consumer_protocol && config.broker_matches_topics;
    NamePattern const pattern(reader.topic_pattern, by_broker ? NamePattern::ReadBy::broker
                                                              : NamePattern::ReadBy::client);
    std::string const problem =
        reader.topic_pattern.empty() ? "the pattern is empty" : pattern.problem();
    if (given.kind == Node::Kind::string && !problem.empty())
        decoder.error(given, fmt::format("invalid topic pattern \"{}\": {}", given.text, problem),
                      "use a regular expression such as \"orders-.*\"");
}

bool check_group(Decoder& decoder, Fields& fields, ReaderWorkload& reader)
{
    using Commit = GroupSpec::Commit;
    GroupSpec& group = *reader.group;
    Node const* const pattern = fields.get("topicPattern");
    if (pattern != nullptr)
        fields.refuse("topics", "\"topics\" and \"topicPattern\" are mutually exclusive",
                      "remove one of them");
    else
        fields.need("topics", "specify an array of topic names, such as [\"orders\"]");
    check_consumed_topics(decoder, fields);
    reader.per_record = is_per_record(decoder, fields);
    Node const* const commit = fields.get("commit");
    Node const* const work = fields.get("work");
    bool const at_most_once = group.pattern == GroupSpec::Pattern::at_most_once;
    if (at_most_once && commit == nullptr)
        group.commit = Commit::synchronous;
    auto const automatic = reader.config.find(auto_commit_config_key);
    if (!at_most_once && commit == nullptr && automatic != reader.config.end() &&
        lower(automatic->second) == "false") {
        group.commit = Commit::synchronous;
        decoder.warning(fields.get("config")->member(auto_commit_config_key)->value,
                        "with enable.auto.commit=false, the consumers call commitSync() after each "
                        "poll by default",
                        R"(set "commit" explicitly to "sync", "async" or "none")");
    }
    if (at_most_once && group.commit != Commit::synchronous)
        decoder.error(*commit,
                      "\"at-most-once\" requires a synchronous commit before records are processed",
                      "set \"commit\": \"sync\"");
    if (at_most_once && reader.work != Work::between_polls)
        decoder.error(*work, "\"at-most-once\" requires \"work\": \"between-polls\"");
    else if (reader.work != Work::between_polls && group.commit == Commit::automatic)
        decoder.warning(*work,
                        "auto-commit can commit records that the worker thread has not processed "
                        "yet, so a crash can lose them",
                        "set \"commit\": \"sync\"");
    resolve_auto_commit(decoder, fields, reader);
    if (pattern != nullptr)
        check_pattern(decoder, *pattern, reader);
    return true;
}

void const* default_group_member()
{
    static ReaderWorkload const member = [] {
        ReaderWorkload reader;
        reader.group.emplace();
        return reader;
    }();
    return &member;
}

}  // namespace

Shape const reader_shape = shape<ReaderWorkload, check_reader>("a reader", reader_fields)
                               .tidied<ReaderWorkload, tidy_reader>();
Shape const group_shape =
    shape<ReaderWorkload, check_group>("a consumer group", group_fields)
        .like(default_group_member)
        .tidied<ReaderWorkload, tidy_reader>()
        .schema(R"({"oneOf": [ {"required": ["topics"]}, {"required": ["topicPattern"]} ]})");

void check_consumed_topics(Decoder& decoder, Fields& fields)
{
    Node const* const topics = fields.get("topics");
    if (topics != nullptr && topics->kind == Node::Kind::array && topics->items.empty())
        decoder.error(*topics, "\"topics\" must not be empty");
    fields.refuse("topic", "a consumer takes \"topics\", not \"topic\"",
                  "write it as an array: [\"orders\"]");
}

void tidy_reader(ReaderWorkload const& reader, Node& json)
{
    omit_unused_processing_field(reader.per_record, json);
}

bool is_per_record(Decoder& decoder, Fields& fields)
{
    Node const* const per_record = fields.get("processingPerRecord");
    if (per_record != nullptr && fields.get("processing") != nullptr)
        decoder.error(*per_record,
                      "\"processing\" and \"processingPerRecord\" are mutually exclusive",
                      "remove one of them");
    return per_record != nullptr;
}

void omit_unused_processing_field(bool per_record, Node& json)
{
    leave_out(json, per_record ? "processing" : "processingPerRecord");
}

void check_member_config(Decoder& decoder, Node const& given, ConfigMap const& config)
{
    KafkaVersion const kafka = decoder.kafka();
    decoder.tell_config_problems(given, check_consumer_rules(kafka, config));
    decoder.tell_config_problems(
        given, check_client_limits(kafka, config, decoder.scenario().cluster.config));
    ConsumerConfig const resolved = resolve_consumer_config(kafka, config);
    for (std::string const& name : resolved.assignors)
        if (!resolved.consumer_protocol && !assignor_of_class(name))
            decoder.error(given, fmt::format("unknown assignor {}", name),
                          "range, roundrobin, sticky and cooperative-sticky are simulated");
    if (!resolved.consumer_protocol && resolved.heartbeat_interval >= resolved.session_timeout)
        decoder.error(given, "heartbeat.interval.ms must be less than session.timeout.ms",
                      "a third of the session timeout is typical");
}

}  // namespace odradek::kafka
