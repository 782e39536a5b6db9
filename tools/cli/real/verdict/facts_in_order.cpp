#include "tools/cli/real/verdict/facts_in_order.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

namespace odradek::cli {

namespace {

using kafka::BrokerId;
using kafka::Offset;
using kafka::TopicPartition;
using TimedFact = Journal::Facts::TimedFact;

// The order of observations that have the same time.
enum class Rank : std::uint8_t { metadata, logs, leaders, clients };

struct Placed {
    sim::Instant at;
    Rank rank{Rank::clients};
    std::size_t place{0};
};

struct Acknowledged {
    sim::Instant at;
    bool by_all{false};
};

struct LeadershipStart {
    sim::Instant from;
    Offset log_end;
};

using Leaderships = std::set<std::pair<TopicPartition, kafka::Epoch>>;

// The leaderships that began and ended while their broker's port was closed after a crash. They
// served no client or follower, so simulated brokers do not report them either.
Leaderships closed_leaderships(std::vector<TimedFact> const& stated,
                               Journal::Facts::Crashes const& crashes)
{
    Leaderships ended;
    std::map<TopicPartition, std::pair<BrokerId, kafka::Epoch>> current;
    std::set<std::string> closed;
    auto const name_of = [](BrokerId broker) { return "broker-" + std::to_string(broker.value); };
    auto const open = [&](BrokerId broker) {
        closed.erase(name_of(broker));
        std::erase_if(current, [&](auto const& one) { return one.second.first == broker; });
    };
    auto crash = crashes.begin();
    for (TimedFact const& one : stated) {
        for (; one.change != 0 && crash != crashes.end() && crash->first < one.at; ++crash)
            closed.insert(crash->second);
        if (auto const* unfenced = get_if<kafka::BrokerUnfenced>(&one.is))
            open(unfenced->broker);
        if (auto const* broker = get_if<kafka::BrokerRegistered>(&one.is);
            broker != nullptr && !broker->fenced)
            open(broker->broker);
        auto const* const change = get_if<kafka::PartitionChanged>(&one.is);
        if (change == nullptr)
            continue;
        if (auto const last = current.find(change->partition);
            last != current.end() && last->second.second < change->leader_epoch) {
            ended.emplace(change->partition, last->second.second);
            current.erase(last);
        }
        if (change->leader_changed && closed.contains(name_of(change->leader)))
            current[change->partition] = {change->leader, change->leader_epoch};
    }
    return ended;
}

// A commit is seen when it is appended. Later coordinators need its record only if it was
// replicated, which an acknowledgement before the next election proves.
void forget_unconfirmed_positions(std::vector<TimedFact>& stated)
{
    std::map<std::tuple<std::string, TopicPartition, Offset>, std::set<sim::Instant>> responses;
    std::set<sim::Instant> elections{sim::Instant::never()};
    for (TimedFact const& one : stated)
        if (auto const* response = get_if<kafka::OffsetsAcknowledged>(&one.is)) {
            for (kafka::CommitOffset const& each : response->offsets)
                responses[{response->group, each.partition, each.offset}].insert(one.at);
        } else if (auto const* change = get_if<kafka::PartitionChanged>(&one.is);
                   change != nullptr && change->leader_changed)
            elections.insert(one.at);
    for (TimedFact& one : stated)
        if (auto* const commit = get_if<kafka::OffsetCommitted>(&one.is)) {
            // Of several commits of one offset, a response proves only the first.
            auto const times =
                std::exchange(responses[{commit->group, commit->partition, commit->offset}], {});
            auto const response = times.lower_bound(one.since);
            if (response == times.end() || *response >= *elections.lower_bound(one.since))
                commit->record_end = kafka::no_offset;
        }
}

class Order {
public:
    Order(std::vector<TimedFact>& stated,
          std::map<Journal::Facts::ReplicaEpoch, std::int64_t> const& epoch_starts,
          Leaderships omitted)
        : stated_(stated), epoch_starts_(epoch_starts), known_(std::move(omitted))
    {
        std::size_t const count = stated.size();
        for (std::size_t i = 0; i < count; ++i) {
            if (auto const* ack = get_if<kafka::RecordsAcknowledged>(&stated[i].is))
                acknowledged_.insert(
                    {{ack->partition, ack->base_offset}, {stated[i].at, ack->acks == -1}});
            else if (auto const* change = get_if<kafka::PartitionChanged>(&stated[i].is))
                add_leadership(*change, stated[i].at);
        }
        std::move(leaders_.begin(), leaders_.end(), std::back_inserter(stated));
    }

    std::vector<Placed> places() const
    {
        std::vector<Placed> all;
        for (std::size_t i = 0; i < stated_.size(); ++i)
            all.push_back(place(i));
        std::stable_sort(all.begin(), all.end(), [](Placed const& a, Placed const& b) {
            return std::pair(a.at, a.rank) < std::pair(b.at, b.rank);
        });
        return all;
    }

private:
    void add_leadership(kafka::PartitionChanged const& change, sim::Instant at)
    {
        if (change.leader == kafka::no_broker)
            return;
        auto const begin =
            epoch_starts_.find({change.leader, change.partition, change.leader_epoch.value});
        if (begin == epoch_starts_.end() ||
            !known_.insert({change.partition, change.leader_epoch}).second)
            return;
        Offset const log_end{begin->second};
        leaderships_[{change.leader, change.partition}].push_back({at, log_end});
        leaders_.push_back(
            {at, at,
             kafka::BecameLeader{change.leader, change.partition, change.leader_epoch,
                                 change.partition_epoch, log_end, log_end, Offset{0}},
             0});
    }
    Placed place(std::size_t i) const
    {
        TimedFact const& one = stated_[i];
        if (one.change != 0)
            return {one.at, Rank::metadata, i};
        if (holds_alternative<kafka::BecameLeader>(one.is))
            return {one.at, Rank::leaders, i};
        if (auto const* appended = get_if<kafka::RecordsAppended>(&one.is))
            return {appended_at(one, *appended), Rank::logs, i};
        if (auto const* cut = get_if<kafka::LogTruncated>(&one.is))
            return {before_leadership(one, cut->broker, cut->partition, cut->to), Rank::logs, i};
        return {one.at, Rank::clients, i};
    }
    sim::Instant appended_at(TimedFact const& one, kafka::RecordsAppended const& fact) const
    {
        Offset const offset = fact.batch->base_offset;
        sim::Instant at = before_leadership(one, fact.broker, fact.partition, offset);
        // After a truncation, one offset can be acknowledged again.
        for (auto [ack, end] = acknowledged_.equal_range({fact.partition, offset}); ack != end;
             ++ack)
            if (ack->second.at > one.since && ack->second.at < at &&
                (fact.as_leader || ack->second.by_all))
                at = ack->second.at;
        return at;
    }
    // A change below the start offset of a broker's leader epoch happened before it became leader.
    sim::Instant before_leadership(TimedFact const& one, BrokerId broker, TopicPartition partition,
                                   Offset offset) const
    {
        auto const epoch_starts = leaderships_.find({broker, partition});
        if (epoch_starts != leaderships_.end())
            for (LeadershipStart const& leadership : epoch_starts->second)
                if (leadership.from > one.since && leadership.from < one.at &&
                    offset < leadership.log_end)
                    return leadership.from;
        return one.at;
    }

    std::vector<TimedFact> const& stated_;
    std::vector<TimedFact> leaders_;
    std::map<Journal::Facts::ReplicaEpoch, std::int64_t> const& epoch_starts_;
    std::multimap<std::pair<TopicPartition, Offset>, Acknowledged> acknowledged_;
    std::map<std::pair<BrokerId, TopicPartition>, std::vector<LeadershipStart>> leaderships_;
    Leaderships known_;
};

// Gives consumed records the leader epochs that they have in the logs.
void give_epochs(kafka::RecordsConsumed& consumed, RecordsOnDisk const& records, kafka::Epoch epoch)
{
    for (kafka::BatchRef& batch : consumed.batches) {
        kafka::BatchRef const* const known = records.find(consumed.partition, batch->base_offset);
        bool const same = known != nullptr && (*known)->client == batch->client &&
                          (*known)->first_number == batch->first_number;
        batch = same ? *known : batch->stamped(batch->base_offset, epoch);
    }
}

}  // namespace

std::vector<OrderedFact>
facts_in_order(std::vector<TimedFact> stated,
               std::map<Journal::Facts::ReplicaEpoch, std::int64_t> const& epoch_starts,
               Journal::Facts::Crashes const& crashes, RecordsOnDisk const& records,
               sim::Instant end)
{
    forget_unconfirmed_positions(stated);
    std::vector<Placed> const places =
        Order(stated, epoch_starts, closed_leaderships(stated, crashes)).places();
    std::vector<OrderedFact> facts;
    std::map<TopicPartition, kafka::Epoch> epochs;
    GroupMembers members;
    std::uint64_t change = 0;
    std::uint64_t event = 0;
    for (Placed const& placed : places) {
        if (placed.at > end)
            break;
        TimedFact& one = stated[placed.place];
        if (one.change == 0 || one.change != change)
            ++event;
        change = one.change;
        if (auto const* partition = get_if<kafka::PartitionChanged>(&one.is))
            epochs[partition->partition] = partition->leader_epoch;
        else if (auto* consumed = get_if<kafka::RecordsConsumed>(&one.is))
            give_epochs(*consumed, records, epochs[consumed->partition]);
        else if (auto* committed = get_if<kafka::OffsetCommitted>(&one.is))
            members.name(*committed);
        members.see(one.is);
        facts.push_back({placed.at, event, std::move(one.is)});
    }
    return facts;
}

}  // namespace odradek::cli
