// Workloads of type "reader" and "consumer-group": consumers outside of groups, and members.
#include <array>

#include <fmt/format.h>

#include "model/config/client_config.h"
#include "model/config/values.h"
#include "model/protocol/assignor_name.h"
#include "model/scenario/decoder.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"
#include "model/text/name_pattern.h"

namespace odradek::kafka {

namespace {

constexpr char const* automatic_commits = "enable.auto.commit";

constexpr FieldRow topics_row =
    field<&ReaderWorkload::topics>("topics", "What it reads; \"t-[0-3]\" is several.")
        .whole(types::topic_ranges);
constexpr FieldRow processing_row =
    field<&ReaderWorkload::processing>("processing", "How long it works on each poll.");
constexpr FieldRow per_record_row =
    field<&ReaderWorkload::processing>("processingPerRecord", "Instead: on each record.");
constexpr FieldRow consumer_row =
    field<&ReaderWorkload::config>("config", "Kafka's configuration of the consumer.")
        .as(types::consumer_config);

void check_topics_read(Decoder& decoder, Fields& fields)
{
    Node const* const topics = fields.get("topics");
    if (topics != nullptr && topics->kind == Node::Kind::array && topics->items.empty())
        decoder.error(*topics, "a reader reads at least one topic");
    fields.refuse("topic", "a reader has \"topics\"", "write it as an array: [\"orders\"]");
}

// -- Outside of groups

constexpr std::array reader_fields{
    field<&ReaderWorkload::from>("from", "Where it seeks to when it begins."),
    field<&ReaderWorkload::partitions>("partitions", "Of each topic; without it all.")
        .within(0, 1'000'000)
        .quiet(),
    topics_row.needed("an array of topic names, such as [\"orders\"]"),
    processing_row,
    per_record_row,
    consumer_row,
};

bool check_reader(Decoder& decoder, Fields& fields, ReaderWorkload& reader)
{
    check_topics_read(decoder, fields);
    reader.per_record = is_per_record(decoder, fields);
    auto const commits = reader.config.find(automatic_commits);
    if (commits != reader.config.end() && commits->second == "true")
        decoder.error(fields.get("config")->member(automatic_commits)->value,
                      "who is in no group has nowhere to commit to",
                      "leave it out, or make it a \"consumer-group\"");
    return true;
}

// -- Members of a group

constexpr std::array group_fields{
    field<&ReaderWorkload::group, &GroupSpec::group>("group", "Its name.")
        .as(types::group_name)
        .needed("the name of the group, such as \"billing\""),
    field<&ReaderWorkload::topic_pattern>(
        "topicPattern",
        "Instead of topics: all whose whole name fits this regular expression. Since 4.0, and with "
        "group.protocol=consumer, the brokers read it (RE2/J); else the consumer "
        "(java.util.regex)."),
    topics_row.quiet(),
    field<&ReaderWorkload::group, &GroupSpec::commit>(
        "commit", "By the clock, by commitSync() or commitAsync() after each poll, or never.")
        .words("auto sync async none")
        .varies(),
    field<&ReaderWorkload::group, &GroupSpec::pattern>(
        "pattern", "Whether it commits behind its work, or before it.")
        .words("at-least-once at-most-once"),
    field<&ReaderWorkload::group, &GroupSpec::offset>(
        "commitOffset", "Of the consumer; or the last record's plus one, as librdkafka and those "
                        "who count themselves commit.")
        .words("position last-record"),
    processing_row,
    per_record_row,
    field<&ReaderWorkload::poll_timeout>(
        "pollTimeout", "What poll() is called with. A member that looks for its coordinator waits "
                       "so long in each call.")
        .as(types::poll_timeout),
    field<&ReaderWorkload::work>(
        "work", "Between polls; or on another thread, with its partitions paused or not.")
        .words("between-polls paused handed-over"),
    consumer_row,
};

// Whether the client commits by the clock is said once, by "commit".
void settle_commits(Decoder& decoder, Fields& fields, ReaderWorkload& reader)
{
    bool const by_clock = reader.group->commit == GroupSpec::Commit::automatic;
    Node const* const given = fields.get("config");
    auto const said = reader.config.find(automatic_commits);
    Node const* const commit = fields.get("commit");
    if (said != reader.config.end() && (lower(said->second) == "true") != by_clock &&
        fields.is_sound("commit"))
        decoder.error(
            given->member(automatic_commits)->value,
            commit == nullptr
                ? R"(enable.auto.commit contradicts "pattern": "at-most-once")"
                : fmt::format(R"(enable.auto.commit contradicts "commit": "{}")", commit->text),
            "remove one of them");
    check_member_config(decoder, given != nullptr ? *given : fields.node(), reader.config);
    reader.config[automatic_commits] = by_clock ? "true" : "false";
}

// subscribe(SubscriptionPattern) where the brokers can do it, else subscribe(Pattern).
void check_pattern(Decoder& decoder, Node const& given, ReaderWorkload const& reader)
{
    ConsumerConfig const config = resolve_consumer_config(decoder.kafka(), reader.config);
    bool const by_broker = config.consumer_protocol && config.broker_matches_topics;
    NamePattern const pattern(reader.topic_pattern, by_broker ? NamePattern::ReadBy::broker
                                                              : NamePattern::ReadBy::client);
    std::string const problem =
        reader.topic_pattern.empty() ? "no topic has an empty name" : pattern.problem();
    if (given.kind == Node::Kind::string && !problem.empty())
        decoder.error(given, fmt::format("\"{}\" cannot be used: {}", given.text, problem),
                      "a regular expression such as \"orders-.*\"");
}

bool check_group(Decoder& decoder, Fields& fields, ReaderWorkload& reader)
{
    using Commit = GroupSpec::Commit;
    GroupSpec& group = *reader.group;
    Node const* const pattern = fields.get("topicPattern");
    if (pattern != nullptr)
        fields.refuse("topics", "\"topicPattern\" says which topics", "leave one out");
    else
        fields.need("topics", "an array of topic names, such as [\"orders\"]");
    check_topics_read(decoder, fields);
    reader.per_record = is_per_record(decoder, fields);
    Node const* const commit = fields.get("commit");
    Node const* const work = fields.get("work");
    bool const at_most_once = group.pattern == GroupSpec::Pattern::at_most_once;
    if (at_most_once && commit == nullptr)
        group.commit = Commit::synchronous;
    auto const automatic = reader.config.find(automatic_commits);
    if (!at_most_once && commit == nullptr && automatic != reader.config.end() &&
        lower(automatic->second) == "false") {
        group.commit = Commit::synchronous;
        decoder.warning(fields.get("config")->member(automatic_commits)->value,
                        "without automatic commits, the members call commitSync() after each poll",
                        R"(say "commit": "sync", "async" or "none" to choose)");
    }
    if (at_most_once && group.commit != Commit::synchronous)
        decoder.error(*commit,
                      "at most once means that every poll is committed before it is worked on",
                      "\"sync\"");
    if (at_most_once && reader.work != Work::between_polls)
        decoder.error(*work, "who works at most once does so between polls");
    else if (reader.work != Work::between_polls && group.commit == Commit::automatic)
        decoder.warning(*work,
                        "what another thread still works on is committed by the clock, and lost "
                        "when the process dies",
                        "say \"commit\": \"sync\"");
    settle_commits(decoder, fields, reader);
    if (pattern != nullptr)
        check_pattern(decoder, *pattern, reader);
    return true;
}

void const* fresh_member()
{
    static ReaderWorkload const member = [] {
        ReaderWorkload reader;
        reader.group.emplace();
        return reader;
    }();
    return &member;
}

void tidy_reader(ReaderWorkload const& reader, Node& json)
{
    keep_one_processing(reader.per_record, json);
}

}  // namespace

Shape const reader_shape = shape<ReaderWorkload, check_reader>("a reader", reader_fields)
                               .tidied<ReaderWorkload, tidy_reader>();
Shape const group_shape =
    shape<ReaderWorkload, check_group>("a consumer group", group_fields)
        .like(fresh_member)
        .tidied<ReaderWorkload, tidy_reader>()
        .schema(R"({"oneOf": [ {"required": ["topics"]}, {"required": ["topicPattern"]} ]})");

bool is_per_record(Decoder& decoder, Fields& fields)
{
    Node const* const each = fields.get("processingPerRecord");
    if (each != nullptr && fields.get("processing") != nullptr)
        decoder.error(*each, "\"processing\" says how long it works on each poll", "leave one out");
    return each != nullptr;
}

void keep_one_processing(bool per_record, Node& json)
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
            decoder.error(given, fmt::format("there is no assignor {}", name),
                          "range, roundrobin, sticky and cooperative-sticky are simulated");
    if (!resolved.consumer_protocol && resolved.heartbeat_interval >= resolved.session_timeout)
        decoder.error(given, "heartbeat.interval.ms must be less than session.timeout.ms",
                      "a third of it is usual");
}

}  // namespace odradek::kafka
