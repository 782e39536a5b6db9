#include "model/check/metadata/metadata.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/observations/controller.h"
#include "sim/trace/describe.h"

namespace odradek::kafka::check {

namespace {

using namespace sim::literals;

// A former life's session runs out, a controller is elected, a broker registers and is unfenced:
// all of that at its slowest, with the defaults. Our choice, above the 9 s of
// broker.session.timeout.ms and several times the 2 s of controller.quorum.fetch.timeout.ms.
constexpr sim::Duration led_within = 25_s;
// A node that follows has what was committed so long ago. Our choice: five fetch timeouts.
constexpr sim::Duration behind_at_most = 10_s;
// Beyond this the log is not folded once more at the end of a run.
constexpr std::size_t folded_max = 100'000;

// Of two things in print, "{leader 1, leader_epoch 2, isr [1]}", the fields that differ.
std::string difference(std::string_view a, std::string_view b)
{
    auto const next_field = [](std::string_view& text) {
        int depth = 0;
        std::size_t end = 0;
        for (; end < text.size() && !(text[end] == ',' && depth == 0); ++end)
            depth += text[end] == '[' || text[end] == '{'   ? 1
                     : text[end] == ']' || text[end] == '}' ? -1
                                                            : 0;
        std::string_view const field = text.substr(0, end);
        text.remove_prefix(std::min(end + 2, text.size()));
        return field;
    };
    a = a.substr(1, a.size() - 2);
    b = b.substr(1, b.size() - 2);
    std::string text;
    while (!a.empty() && !b.empty())
        if (std::string_view const one = next_field(a), other = next_field(b); one != other)
            text += fmt::format("{}{} versus {}", text.empty() ? "" : ", ", one,
                                other.substr(std::min(other.find(' ') + 1, other.size())));
    return text;
}

std::string difference(MetadataImage const& a, MetadataImage const& b)
{
    if (a.brokers() != b.brokers())
        return "registered brokers";
    if (a.next_producer_id() != b.next_producer_id())
        return "next producer id";
    if (a.features() != b.features())
        return "features";
    if (a.zk_migration() != b.zk_migration())
        return "ZooKeeper migration state";
    if (a.next_topic_id() != b.next_topic_id() || a.topics().size() != b.topics().size())
        return "topics";
    for (MetadataImage const* image : {&a, &b})
        for (std::string const& resource : image->configured_resources())
            if (a.configs(resource) != b.configs(resource))
                return "configuration of " + resource;
    for (TopicView const& topic : a.topics()) {
        std::optional<TopicView> const other = b.topic(topic.id());
        if (!other || other->name() != topic.name() ||
            other->partition_count() != topic.partition_count())
            return "topic " + topic.name();
        for (std::int32_t i = 0; i < topic.partition_count(); ++i)
            if (&topic.partition(i) != &other->partition(i) &&
                topic.partition(i) != other->partition(i))
                return fmt::format(
                    "{}-{} ({})", topic.name(), i,
                    difference(sim::print(topic.partition(i)), sim::print(other->partition(i))));
    }
    return {};
}

}  // namespace

void MetadataLaws::see(Fact const& fact, Names const&, Verdicts& verdicts)
{
    if (auto const* registered = get_if<BrokerRegistered>(&fact.is)) {
        // ZooKeeper gives zxids, the metadata log offsets: a migration begins anew (KIP-866).
        if (bool const in_log = committed_in_ == fact.event; in_log != epochs_in_log_) {
            epochs_.clear();
            epochs_in_log_ = in_log;
        }
        auto const [at, is_first] = epochs_.emplace(registered->broker, registered->broker_epoch);
        if (is_first)
            return;
        verdicts.exercised(law("broker-epoch-monotonic"));
        // The same life may register again (KAFKA-16952).
        if (registered->broker_epoch < at->second) {
            Violation violation;
            violation.partition = {metadata_topic, 0};
            violation.what = fmt::format("broker-{} registered with broker epoch {} at {}, "
                                         "although it previously had the higher epoch {}",
                                         registered->broker.value, registered->broker_epoch.value,
                                         sim::to_string(fact.time), at->second.value);
            violation.time = fact.time;
            violation.events.push_back(fact.event);
            verdicts.violated(law("broker-epoch-monotonic"), std::move(violation));
        }
        at->second = registered->broker_epoch;
    } else if (auto const* committed = get_if<MetadataCommitted>(&fact.is)) {
        committed_in_ = fact.event;
        committed_.emplace_back(fact.time, committed->to);
        while (committed_.size() > 1 && committed_[1].first <= fact.time - behind_at_most)
            committed_.pop_front();
    } else if (auto const* change = get_if<PartitionChanged>(&fact.is)) {
        if (change->leader != no_broker)
            leaderless_.erase(change->partition);
        else {
            auto const [at, is_new] = leaderless_.try_emplace(change->partition);
            at->second.isr = change->isr;
            if (is_new) {
                at->second.since = fact.time;
                at->second.event = fact.event;
            }
        }
    }
}

void MetadataLaws::finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts)
{
    finish_images(end, verdicts);
    finish_followers(end, verdicts);
    finish_leaders(end, names, verdicts);
}

void MetadataLaws::finish_images(ClusterEnd const& end, Verdicts& verdicts)
{
    // By offset: the first one is the measure of the others.
    std::map<Offset, NodeEnd const*> measure;
    auto const accuse = [&](std::string what) {
        Violation violation;
        violation.partition = {metadata_topic, 0};
        violation.what = std::move(what);
        violation.time = end.time;
        verdicts.violated(law("metadata-image-agree"), std::move(violation));
    };
    for (NodeEnd const& node : end.nodes) {
        auto const [at, is_first] = measure.emplace(node.image.end_offset(), &node);
        if (is_first || node.image.end_offset() == Offset{0})
            continue;
        verdicts.exercised(law("metadata-image-agree"));
        if (node.image.shares_memory_with(at->second->image))
            continue;
        std::string const what = difference(at->second->image, node.image);
        if (!what.empty())
            accuse(fmt::format("{} and {} have different metadata images at offset {}: {}",
                               at->second->name, node.name, node.image.end_offset().value, what));
    }
    if (end.metadata_log.size() > folded_max)
        return;
    MetadataImage folded;
    for (BatchRef const& batch : end.metadata_log) {
        if (batch->base_offset != folded.end_offset())
            return;  // The log begins behind a snapshot.
        try {
            folded.apply(*batch);
        } catch (sim::BrokenLaw const& rule) {
            return accuse(fmt::format("the metadata log breaks a rule at offset {}: {}",
                                      batch->base_offset.value, rule.what()));
        }
        auto const at = measure.find(folded.end_offset());
        if (at == measure.end())
            continue;
        verdicts.exercised(law("metadata-image-agree"));
        std::string const what = difference(folded, at->second->image);
        if (!what.empty())
            accuse(fmt::format(
                "the metadata image of {} at offset {} does not match the metadata log: {}",
                at->second->name, folded.end_offset().value, what));
    }
}

void MetadataLaws::finish_followers(ClusterEnd const& end, Verdicts& verdicts)
{
    Offset due{0};
    for (auto const& [time, to] : committed_)
        if (time <= end.time - behind_at_most)
            due = std::max(due, to);
    if (end.settled_for < led_within || due == Offset{0})
        return;
    Moment const now{end.time, 0};
    for (NodeEnd const& node : end.nodes) {
        if (!node.running || !node.reads_log)
            continue;
        verdicts.exercised(law("metadata-followed"));
        if (node.image.end_offset() >= due)
            continue;
        std::vector<Proof> proofs;
        if (!node.state.empty())
            proofs.push_back({now, fmt::format("{} {}", node.name, node.state)});
        verdicts.violated(
            law("metadata-followed"),
            violation_of({metadata_topic, 0}, now, 1,
                         fmt::format("{} has applied metadata only up to offset {}, although all "
                                     "records below offset {} were committed more than {} ago",
                                     node.name, node.image.end_offset().value, due.value,
                                     sim::to_string(behind_at_most)),
                         std::move(proofs)));
    }
}

// Who waits for whom: the partition for a replica, the replica for being unfenced, that for a
// controller.
void MetadataLaws::finish_leaders(ClusterEnd const& end, Names const& names, Verdicts& verdicts)
{
    if (end.settled_for < led_within)
        return;
    Moment const now{end.time, 0};
    for (PartitionEnd const& partition : end.partitions) {
        if (partition.leader != no_broker) {
            verdicts.exercised(law("led-when-possible"));
            continue;
        }
        for (BrokerId const broker : partition.isr.empty() ? partition.elr : partition.isr) {
            auto const node =
                std::find_if(end.nodes.begin(), end.nodes.end(), [&](NodeEnd const& one) {
                    return one.broker == broker && one.running;
                });
            if (node == end.nodes.end())
                continue;
            std::string const where = names.partition(partition.partition);
            std::vector<Proof> proofs{
                {now, fmt::format("broker-{} {}", broker.value, node->state)},
                {now, end.controller.empty()
                          ? std::string("there is no active controller")
                          : fmt::format("{} is the controller", end.controller)}};
            if (auto const since = leaderless_.find(partition.partition);
                since != leaderless_.end())
                proofs.push_back({{since->second.since, since->second.event},
                                  fmt::format("{} loses its leader", where)});
            verdicts.violated(
                law("led-when-possible"),
                violation_of(
                    partition.partition, now, 1,
                    fmt::format(
                        "{} has no leader, although broker-{} is in its {} {} and is running",
                        where, broker.value, partition.isr.empty() ? "ELR" : "ISR",
                        sim::print(partition.isr.empty() ? partition.elr : partition.isr)),
                    std::move(proofs)));
            break;
        }
    }
}

}  // namespace odradek::kafka::check
