#include "model/cluster/outcome/expectations.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/client/share_consumer.h"
#include "model/cluster/figures/metrics.h"
#include "model/cluster/outcome/notices.h"
#include "model/cluster/process.h"
#include "model/scenario/extensions.h"

namespace odradek::kafka {

namespace {

// After compaction offsets are missing, and not the same ones on every replica.
bool compacted(check::ReplicaEnd const& replica)
{
    Offset next = replica.batches.empty() ? replica.log_end : replica.batches.front()->base_offset;
    for (BatchRef const& batch : replica.batches.one_by_one()) {
        if (batch->base_offset != next || batch->kept)
            return true;
        next = batch->end_offset();
    }
    return next != replica.log_end;
}

// Each replica applies retention by itself, so only the range that both have is compared.
bool same_batch_count(check::ReplicaEnd const& a, check::ReplicaEnd const& b)
{
    Offset const start = std::max(a.log_start, b.log_start);
    auto const count = [start](check::ReplicaEnd const& replica) {
        auto batches = replica.batches.one_by_one();
        std::size_t below = 0;
        while (below < batches.size() && batches[below]->end_offset() <= start)
            ++below;
        return batches.size() - below;
    };
    return count(a) == count(b);
}

bool replicas_agree(check::ClusterEnd const& end, TopicPartition partition)
{
    auto const [begin, last] = end.replicas_of(partition);
    check::ReplicaEnd const* first = nullptr;
    for (check::ReplicaEnd const* replica = begin; replica != last; ++replica) {
        if (!replica->assigned)
            continue;
        if (first == nullptr)
            first = replica;
        else if (replica->log_end != first->log_end || (!same_batch_count(*replica, *first) &&
                                                        !compacted(*replica) && !compacted(*first)))
            return false;
    }
    return true;
}

using Lack = FinalState::Lack;

// How far readers are behind, and who and where most of all.
Lack lag(Situation const& cluster)
{
    auto const lag_of = [&](Labels const& labels) {
        return consumer_lag(labels, cluster).value_or(0);
    };
    Labels where;
    auto const narrow = [&](char const* label, std::vector<std::string> const& candidates) {
        std::int64_t most = 0;
        std::string furthest;
        for (std::string const& candidate : candidates) {
            where[label] = candidate;
            if (std::int64_t const lag = lag_of(where); lag > most) {
                most = lag;
                furthest = candidate;
            }
        }
        where[label] = furthest;
    };
    std::vector<std::string> clients;
    for (NodeId const client : cluster.roster.clients())
        clients.push_back(cluster.name(client));
    narrow("client", clients);
    std::vector<std::string> topics;
    for (TopicView const& topic : cluster.image().topics())
        topics.push_back(topic.name());
    narrow("topic", topics);
    std::vector<std::string> partitions;
    if (auto const topic = cluster.image().topic(std::string_view{where.at("topic")}))
        for (std::int32_t i = 0; i < topic->partition_count(); ++i)
            partitions.push_back(std::to_string(i));
    narrow("partition", partitions);
    std::string const partition = where.at("topic") + "-" + where.at("partition");
    return {fmt::format("the total consumer lag is {} records, including {} for {} on {}",
                        lag_of({}), lag_of(where), where.at("client"), partition),
            partition};
}

Lack unstable_member(Reader const& reader)
{
    ConsumerCoordinator const& member = *reader.group();
    std::string what =
        fmt::format("{} is not a stable member of group {}", reader.name(), member.group());
    if (member.failed())
        what += fmt::format(": it failed with {}, and no other member is running",
                            to_string(*member.failed()));
    else if (std::optional<Duration> const timeout = member.pending_join_timeout())
        what += fmt::format(": it is waiting for a JoinGroup response, for up to {} (see "
                            "max.poll.interval.ms)",
                            to_string(*timeout));
    return {what};
}

// A member that is not settled, or a partition without its one owner; nothing: all is well.
// `only` restricts the check to one group.
std::optional<Lack> unstable_group(Situation const& cluster, std::string const& only = {})
{
    std::map<std::string, std::pair<std::vector<std::string>, std::vector<TopicPartition>>> groups;
    std::vector<Reader const*> failed;  // Members that were meant to run until the end.
    for (Roster::Client const& client : cluster.roster.plans()) {
        if (auto const* share = cluster.engine.process(client.node).as<ShareConsumer>();
            share && only.empty() && cluster.engine.running(client.node) && share->is_unstable())
            return Lack{fmt::format("{} is not a member of share group {}",
                                    cluster.name(client.node),
                                    share_spec_of(cluster.workload(client))->group)};
        std::vector<std::string> const* const reads = topics_of_group(cluster.workload(client));
        Reader const* const reader = cluster.engine.process(client.node).as<Reader>();
        if (reads == nullptr || reader == nullptr || reader->group() == nullptr ||
            !cluster.engine.running(client.node))
            continue;
        ConsumerCoordinator const& member = *reader->group();
        if (!only.empty() && member.group() != only)
            continue;
        if (member.failed() && !cluster.workload(client).stop)
            failed.push_back(reader);
        if (member.failed() || reader->finished())
            continue;
        if (!member.stable())
            return unstable_member(*reader);
        auto& [topics, owned] = groups[member.group()];
        topics.insert(topics.end(), reads->begin(), reads->end());
        owned.insert(owned.end(), member.assigned().begin(), member.assigned().end());
    }
    for (Reader const* const reader : failed)
        if (!groups.contains(reader->group()->group()))
            return unstable_member(*reader);
    for (auto& [group, members] : groups) {
        auto& [topics, owned] = members;
        std::sort(topics.begin(), topics.end());
        topics.erase(std::unique(topics.begin(), topics.end()), topics.end());
        for (std::string const& name : topics) {
            auto const topic = cluster.image().topic(std::string_view(name));
            if (!topic)
                continue;
            for (std::int32_t p = 0; p < topic->partition_count(); ++p) {
                auto const owners =
                    std::count(owned.begin(), owned.end(), TopicPartition{topic->id(), p});
                if (owners != 1)
                    return Lack{fmt::format("{}-{} is assigned to {} members of group {}", name, p,
                                            owners, group),
                                fmt::format("{}-{}", name, p)};
            }
        }
    }
    return std::nullopt;
}

// An external producer is disconnected before the settle phase, so its open transaction lasts until
// its timeout. That is not a hanging transaction as long as the coordinator tracks it.
bool waits_for_external_timeout(check::ReplicaEnd const& leader, check::ClusterEnd const& end)
{
    for (BatchRef const& batch : leader.batches.one_by_one())
        if (batch->end_offset() > leader.last_stable_offset)
            return batch->external() &&
                   std::any_of(
                       end.transactions.begin(), end.transactions.end(), [&](auto const& one) {
                           return one.is.producer_id == batch->producer_id &&
                                  std::binary_search(one.is.partitions.begin(),
                                                     one.is.partitions.end(), leader.partition);
                       });
    return false;
}

// What an end state lacks in a partition; nothing: it is reached there.
std::optional<std::string> missing_in(check::PartitionEnd const& partition,
                                      std::string const& final_state, check::ClusterEnd const& end,
                                      Names const& names, MetadataImage const& image)
{
    auto const name = [&] { return names.partition(partition.partition); };
    if (final_state == "all-partitions-online" && partition.leader == no_broker)
        return fmt::format("{} has no leader (ISR {})", name(), sim::print(partition.isr));
    if (final_state == "isr-full" && partition.isr.size() != partition.replicas.size())
        return fmt::format("{} is under-replicated: ISR {}, replicas {}", name(),
                           sim::print(partition.isr), sim::print(partition.replicas));
    if (final_state == "reassignments-complete") {
        PartitionRegistration const* const now = image.partition(partition.partition);
        if (now != nullptr && now->reassigning())
            return fmt::format(
                "{} is still being reassigned: replicas {}, adding {}, removing {}, ISR {}", name(),
                sim::print(now->replicas), sim::print(now->adding), sim::print(now->removing),
                sim::print(now->isr));
    }
    if (final_state == "preferred-leaders" && partition.leader != partition.replicas.front())
        return fmt::format("{} is led by broker-{}, not by its preferred leader broker-{}", name(),
                           partition.leader.value, partition.replicas.front().value);
    if (final_state == "no-hanging-transactions") {
        check::ReplicaEnd const* const leader = end.replica(partition.partition, partition.leader);
        if (leader != nullptr && leader->last_stable_offset < leader->high_watermark &&
            !waits_for_external_timeout(*leader, end))
            return fmt::format("a transaction is open in {}: last stable offset {}, high "
                               "watermark {}",
                               name(), leader->last_stable_offset.value,
                               leader->high_watermark.value);
    }
    if (final_state == "replicas-identical" && !replicas_agree(end, partition.partition))
        return fmt::format("the replicas of {} have different logs", name());
    return std::nullopt;
}

// Is an end state reached; if not, what is missing.
std::optional<Lack> missing(std::string const& final_state, check::ClusterEnd const& end,
                            RunResult const& result, Scenario const& scenario, Names const& names,
                            FinalState const& cluster)
{
    for (Topic const& topic : scenario.topics)
        if (!cluster.has_topic(topic.name))
            return Lack{fmt::format("topic {} was never created", topic.name)};
    for (check::PartitionEnd const& partition : end.partitions)
        if (auto what = missing_in(partition, final_state, end, names, cluster.image()))
            return Lack{*std::move(what), names.partition(partition.partition)};
    for (ReceiptResult const& receipt : result.receipts)
        if (final_state == "lag-zero" && receipt.unfinished.value_or(0) != 0)
            return Lack{fmt::format("share group {} has not finished {} of {} records",
                                    receipt.name, *receipt.unfinished, receipt.acknowledged)};
    // Who has no position anywhere is behind in everything.
    if (final_state == "lag-zero")
        for (ReceiptResult const& receipt : result.receipts)
            if (receipt.received == 0 && receipt.missed.contains(ReceiptResult::Why::not_yet))
                return Lack{fmt::format("{}{} has read none of {} records",
                                        receipt.group ? "group " : "", receipt.name,
                                        receipt.acknowledged)};
    if (final_state == "lag-zero" && cluster.lag().value_or(0) != 0)
        return cluster.furthest_behind();
    if (final_state == "groups-stable")
        if (auto unstable = cluster.unstable_group())
            return unstable;
    if (final_state == "controller-present" && !cluster.has_controller())
        return Lack{"there is no active controller"};
    return std::nullopt;
}

class SimulatedState final : public FinalState {
public:
    SimulatedState(Situation const& cluster, std::vector<ReceiptResult> const& receipts)
        : cluster_(cluster)
    {
        for (ReceiptResult const& receipt : receipts) {
            auto const unread = receipt.missed.find(ReceiptResult::Why::not_yet);
            if (!receipt.group || unread == receipt.missed.end())
                continue;
            if (std::optional<Lack> const reason = kafka::unstable_group(cluster, receipt.name))
                stalled_ =
                    Stalled{static_cast<std::int64_t>(unread->second),
                            {fmt::format("group {} has not read {} of {} records; {}", receipt.name,
                                         unread->second, receipt.acknowledged, reason->what)}};
        }
    }
    MetadataImage const& image() const override { return cluster_.image(); }
    bool has_topic(std::string const& name) const override
    {
        // An external client may have deleted it.
        return has_topics({name}, cluster_) ||
               (cluster_.scenario.external && cluster_.names.topic_id(name) != metadata_topic);
    }
    bool has_controller() const override { return cluster_.controllers().active().has_value(); }
    std::optional<std::int64_t> lag() const override
    {
        return stalled_ ? std::optional(stalled_->unread) : consumer_lag({}, cluster_);
    }
    Lack furthest_behind() const override
    {
        return stalled_ ? stalled_->lack : kafka::lag(cluster_);
    }
    std::optional<Lack> unstable_group() const override { return kafka::unstable_group(cluster_); }

private:
    // An unstable group with unread records. Its unowned partitions have no consumer position, so
    // consumer_lag() does not count them.
    struct Stalled {
        std::int64_t unread;
        Lack lack;
    };

    Situation const& cluster_;
    std::optional<Stalled> stalled_;
};

}  // namespace

std::vector<std::string> const* topics_of_group(Workload const& workload)
{
    if (auto const* transform = std::get_if<TransformWorkload>(&workload.is))
        return &transform->topics;
    auto const* const reader = std::get_if<ReaderWorkload>(&workload.is);
    return reader != nullptr && reader->group ? &reader->topics : nullptr;
}

bool has_group(Scenario const& scenario)
{
    return std::any_of(
        scenario.workloads.begin(), scenario.workloads.end(),
        [](Workload const& workload) { return topics_of_group(workload) != nullptr; });
}

void judge_expectations(Watches const& watches, std::vector<ExpectationResult> metrics,
                        check::ClusterEnd const& end, Situation const& cluster, RunResult& result)
{
    std::vector<std::uint64_t> seen;
    for (std::size_t i = 0; i < cluster.scenario.expect.sometimes.size(); ++i)
        seen.push_back(watches.seen(i));
    judge_expectations(cluster.scenario, cluster.names, seen, std::move(metrics), end,
                       SimulatedState(cluster, result.receipts), result);
}

void judge_expectations(Scenario const& scenario, Names const& names,
                        std::vector<std::uint64_t> const& seen,
                        std::vector<ExpectationResult> metrics, check::ClusterEnd const& end,
                        FinalState const& cluster, RunResult& result)
{
    using Kind = ExpectationResult::Kind;
    Expect const& expect = scenario.expect;
    auto const about = [&](check::Violation const& violation, std::string const& name,
                           std::string const& topic) {
        return violation.name == name &&
               (topic.empty() || names.topic(violation.partition.topic) == topic);
    };
    result.expected.assign(result.violations.size(), false);
    auto const tally = [&](std::string const& name, std::string const& topic) {
        std::uint64_t found = 0;
        for (std::size_t i = 0; i < result.violations.size(); ++i)
            if (about(result.violations[i], name, topic)) {
                found += result.violations[i].count;
                result.expected[i] = true;
            }
        for (Notice const& notice : result.notices)
            found += notice.name == name && (topic.empty() || notice.about == topic) ? 1 : 0;
        return found;
    };
    for (Require const& require : expect.require) {
        std::uint64_t const found = tally(require.violation, require.topic);
        bool const held =
            found >= static_cast<std::uint64_t>(require.min) || !require.in_every_seed;
        result.expectations.push_back(
            {Kind::require, require.violation, held,
             fmt::format("{} found, at least {} required{}", found, require.min,
                         require.in_every_seed ? "" : " in at least one seed")});
    }
    for (Allow const& allow : expect.allow) {
        std::uint64_t const found = tally(allow.violation, allow.topic);
        bool const held = !allow.max || found <= static_cast<std::uint64_t>(*allow.max);
        result.expectations.push_back(
            {Kind::allow, allow.violation, held,
             fmt::format("{} found; allowed because {}", found, allow.because)});
    }
    for (std::size_t i = 0; i < expect.sometimes.size(); ++i)
        result.expectations.push_back(
            {Kind::sometimes, expect.sometimes[i].name,
             seen[i] >= static_cast<std::uint64_t>(expect.sometimes[i].min),
             fmt::format("seen {}", seen[i])});
    std::move(metrics.begin(), metrics.end(), std::back_inserter(result.expectations));
    if (result.inconclusive_because.empty())
        for (std::string const& state : expect.final_states) {
            std::optional<Lack> const lacking =
                missing(state, end, result, scenario, names, cluster);
            std::string nothing =
                state == "lag-zero" && !cluster.lag()              ? "there is no consumer"
                : state == "groups-stable" && !has_group(scenario) ? "there is no consumer group"
                : state != "controller-present" && end.partitions.empty() ? "there is no partition"
                                                                          : "";
            if (uses_share_groups(scenario) && !end.partitions.empty())
                nothing.clear();
            if (scenario.external && !nothing.empty() &&
                (state == "lag-zero" || state == "groups-stable"))
                nothing = "not checked for external clients";
            ExpectationResult reached{Kind::final_state, state, !lacking,
                                      nothing.empty() ? "reached" : nothing, !nothing.empty()};
            if (lacking) {
                reached.detail = lacking->what;
                reached.partition = lacking->partition;
            }
            result.expectations.push_back(std::move(reached));
        }
    decide_verdict(result);
}

void decide_verdict(RunResult& result)
{
    using Kind = ExpectationResult::Kind;
    result.verdict = RunResult::Verdict::held;
    bool ok = true;
    for (ExpectationResult const& expectation : result.expectations)
        ok = ok && (expectation.held || expectation.kind == Kind::sometimes);
    for (bool const expected : result.expected)
        ok = ok && expected;
    if (!ok)
        result.verdict = RunResult::Verdict::violated;
    else if (!result.inconclusive_because.empty() ||
             std::any_of(result.notices.begin(), result.notices.end(),
                         [](Notice const& one) { return one.untried && !one.expected; }))
        result.verdict = RunResult::Verdict::inconclusive;
}

}  // namespace odradek::kafka
