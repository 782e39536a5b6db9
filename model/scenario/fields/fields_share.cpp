// Workloads of type "share-group".
#include <array>
#include <optional>
#include <string>

#include <fmt/format.h>

#include "model/base/config/client_config.h"
#include "model/base/config/values.h"
#include "model/scenario/decoder.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

// 7, "5-9" or "3-".
bool read_number_range(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    auto const ends = split(node.text, '-');
    auto const first = to_number(ends.front());
    auto const last = ends.back().empty() ? NumberRange{}.last : to_number(ends.back());
    if (ends.size() > 2 || !first || !last || *first > *last || *last < field.least) {
        decoder.error(node,
                      fmt::format("\"{}\" must be a number or an ascending range, from {} up",
                                  field.name, field.least),
                      R"(for example, 2, "2-4", or "2-" for no upper limit)");
        return false;
    }
    *static_cast<NumberRange*>(into) = {*first, *last};
    return true;
}

Node write_number_range(FieldRow const&, void const* from)
{
    auto const& range = *static_cast<NumberRange const*>(from);
    if (range == NumberRange{})
        return {};
    if (range.first == range.last)
        return number_node(range.first);
    return text_node(range.last == NumberRange{}.last
                         ? fmt::format("{}-", range.first)
                         : fmt::format("{}-{}", range.first, range.last));
}

constexpr FieldType number_range{
    read_number_range, write_number_range,
    R"({"type": ["integer", "string"], "pattern": "^[0-9]+(-[0-9]*)?$"})"};

constexpr std::string_view share_actions = "accept release reject renew hold crash close";

constexpr std::array share_rule_fields{
    field<&ShareRule::topic>("topic", "Topic of the matching records. Default: any topic."),
    field<&ShareRule::partition>("partition",
                                 "Partition of the matching records. Default: any partition.")
        .within(0, 1'000'000),
    field<&ShareRule::member>(
        "member", "Index of the one member that applies the rule. Default: all members.")
        .within(0, 100'000),
    field<&ShareRule::offsets>("offsets",
                               R"(Offsets of the matching records, such as 7, "5-9" or "100-".)")
        .as(number_range)
        .from(0),
    field<&ShareRule::delivery_count>(
        "deliveryCount",
        R"(Matching delivery counts, such as 1 (the first delivery), "1-2" or "3-".)")
        .as(number_range)
        .from(1),
    field<&ShareRule::every>("every", "Match every nth offset: 100 matches 99, 199 and so on.")
        .from(1)
        .quiet(),
    field<&ShareRule::probability>(
        "probability",
        "Probability that a record matches. The result is the same for all of its deliveries.")
        .quiet(),
    field<&ShareRule::per_delivery>("perDelivery",
                                    "If true, `probability` is drawn for each delivery.")
        .quiet(),
    field<&ShareRule::from>("from", "Time from which the rule applies.").quiet(),
    field<&ShareRule::until>("until", "Time until which the rule applies. Default: no limit."),
    field<&ShareRule::action>(
        "do",
        "Handling of the record: \"accept\", \"release\" and \"reject\" acknowledge it; \"renew\" "
        "keeps renewing its lock; \"hold\" stops polling without acknowledging it; \"crash\" kills "
        "the member; \"close\" closes the member.")
        .words(share_actions)
        .needed(R"(for example, "reject" or "crash")"),
    field<&ShareRule::lasts>(
        "for", "Duration of \"hold\" or \"renew\". Default: until the end of `run.duration`."),
    field<&ShareRule::then>("then", "Handling of the record after \"hold\" or \"renew\".")
        .words(share_actions)
        .quiet(),
};

bool defers_outcome(ShareAction action)
{
    return action == ShareAction::hold || action == ShareAction::renew;
}

bool check_share_rule(Decoder& decoder, Fields& fields, ShareRule& rule)
{
    if (!fields.is_sound())
        return false;
    if (!defers_outcome(rule.action))
        for (char const* const name : {"for", "then"})
            fields.refuse(name, fmt::format(R"("{}" applies only to "hold" and "renew")", name),
                          "remove it");
    if (defers_outcome(rule.then))
        decoder.error(*fields.get("then"), R"("then" cannot be "hold" or "renew")",
                      R"(use "accept", "release", "reject", "crash" or "close")");
    if (rule.until && *rule.until <= rule.from)
        decoder.error(*fields.get("until"), R"("until" must be later than "from")");
    return true;
}

constexpr Shape share_rule_shape =
    shape<ShareRule, check_share_rule>("a rule", share_rule_fields).notes();

constexpr std::array share_group_fields{
    field<&ReaderWorkload::share, &ShareSpec::group>("group", "ID of the share group (group.id).")
        .as(types::group_name)
        .needed("specify a group ID, such as \"workers\""),
    field<&ReaderWorkload::topics>(
        "topics", "Topics to consume. A range such as \"t-[0-3]\" expands to several topics.")
        .whole(types::topic_ranges)
        .needed("specify an array of topic names, such as [\"jobs\"]"),
    field<&ReaderWorkload::share, &ShareSpec::commit>(
        "commit",
        "Call after each poll: \"sync\" for commitSync(), \"async\" for commitAsync(), or \"none\" "
        "to send the acknowledgements with the next poll().")
        .words("sync async none"),
    field<&ReaderWorkload::processing>(
        "processing", "Time that the application spends processing the records of one poll()."),
    field<&ReaderWorkload::processing>("processingPerRecord",
                                       "Time that the application spends processing each record. "
                                       "Mutually exclusive with `processing`."),
    field<&ReaderWorkload::poll_timeout>("pollTimeout", "Timeout passed to poll().")
        .as(types::poll_timeout),
    field<&ReaderWorkload::share, &ShareSpec::rules>(
        "rules",
        "Special handling of some records, such as poison records. The first rule whose conditions "
        "all match applies. Other records are accepted.")
        .as(share_rule_shape)
        .quiet(),
    field<&ReaderWorkload::share, &ShareSpec::renew_interval>(
        "renewInterval", "Interval at which a \"renew\" rule renews a record's lock.")
        .quiet(),
    field<&ReaderWorkload::share, &ShareSpec::records>(
        "records", "Number of deliveries after which a member finishes its poll and closes. "
                   "Default: no limit.")
        .from(1),
    field<&ReaderWorkload::share, &ShareSpec::polls>(
        "polls", "Number of non-empty polls after which a member closes. Default: no limit.")
        .from(1),
    field<&ReaderWorkload::config>(
        "config", "Kafka share consumer configuration, such as share.acknowledgement.mode.")
        .as(types::consumer_config),
};

void check_acknowledgement_types(Decoder& decoder, Node const& rules, ReaderWorkload const& reader)
{
    bool const is_explicit =
        resolve_consumer_config(decoder.kafka(), reader.config).share_explicit_acknowledgement;
    for (Node const& rule : rules.items)
        for (Member const& member : rule.members) {
            std::string const& type = member.value.text;
            if (member.name != "do" && member.name != "then")
                continue;
            if (type == "renew" && decoder.kafka() < KafkaVersion{4, 2})
                decoder.error(member.value, "\"renew\" requires Kafka 4.2 or later",
                              "change run.kafka");
            else if (!is_explicit && (type == "release" || type == "reject" || type == "renew"))
                decoder.error(member.value,
                              fmt::format("\"{}\" requires explicit acknowledgement", type),
                              R"(set "config": { "share.acknowledgement.mode": "explicit" })");
        }
}

bool check_share_group(Decoder& decoder, Fields& fields, ReaderWorkload& reader)
{
    check_consumed_topics(decoder, fields);
    fields.refuse("topicPattern", "a share consumer cannot subscribe to a pattern",
                  "use \"topics\"");
    reader.per_record = is_per_record(decoder, fields);
    if (Node const* const config = fields.get("config")) {
        decoder.tell_config_problems(*config, check_share_consumer_rules(reader.config));
        decoder.tell_config_problems(
            *config,
            check_client_limits(decoder.kafka(), reader.config, decoder.scenario().cluster.config));
    }
    if (Node const* const rules = fields.get("rules");
        rules != nullptr && decoder.kafka() >= KafkaVersion{4, 1})
        check_acknowledgement_types(decoder, *rules, reader);
    if (!fields.is_sound("rules"))  // Later checks locate a rule by its index.
        reader.share->rules.clear();
    if (reader.share->renew_interval < sim::Duration{1'000'000})
        decoder.error(*fields.get("renewInterval"), "\"renewInterval\" must be at least 1ms");
    return true;
}

void const* default_share_member()
{
    static ReaderWorkload const member = [] {
        ReaderWorkload reader;
        reader.share.emplace();
        return reader;
    }();
    return &member;
}

}  // namespace

Shape const share_group_shape =
    shape<ReaderWorkload, check_share_group>("a share group", share_group_fields)
        .like(default_share_member)
        .tidied<ReaderWorkload, tidy_reader>();

}  // namespace odradek::kafka
