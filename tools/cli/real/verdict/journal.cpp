#include "tools/cli/real/verdict/journal.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/base/record_bytes/batch_reader.h"
#include "sim/trace/describe.h"
#include "tools/cli/real/logs/group_record.h"
#include "tools/cli/real/verdict/journal_facts.h"

namespace odradek::cli {

namespace {

std::string change_text(kafka::PartitionChanged const& change, kafka::Names const& names)
{
    std::string const partition = names.partition(change.partition);
    if (change.leader_changed && change.leader == kafka::no_broker)
        return fmt::format("{} has no leader (ISR {})", partition, sim::print(change.isr));
    if (change.leader_changed)
        return fmt::format("broker-{} is elected leader of {} (epoch {}{}, ISR {})",
                           change.leader.value, partition, change.leader_epoch.value,
                           change.unclean ? ", unclean" : "", sim::print(change.isr));
    return fmt::format("{} has leader broker-{} and ISR {}", partition, change.leader.value,
                       sim::print(change.isr));
}

// The trace line for a metadata change. Empty for routine events.
std::string story_line(kafka::Observation const& fact, kafka::Names const& names)
{
    if (auto const* fenced = get_if<kafka::BrokerFenced>(&fact))
        return fmt::format("broker-{} is fenced", fenced->broker.value);
    if (auto const* unfenced = get_if<kafka::BrokerUnfenced>(&fact))
        return fmt::format("broker-{} is unfenced", unfenced->broker.value);
    if (auto const* created = get_if<kafka::TopicCreated>(&fact))
        return fmt::format("topic {} is created", created->name);
    if (auto const* deleted = get_if<kafka::TopicDeleted>(&fact))
        return fmt::format("topic {} is deleted", deleted->name);
    if (auto const* config = get_if<kafka::ConfigChanged>(&fact))
        return fmt::format("{}: {}={}", config->resource, config->key, config->value);
    if (auto const* change = get_if<kafka::PartitionChanged>(&fact))
        return change_text(*change, names);
    return {};
}

bool is_internal(std::string const& topic) { return topic.starts_with("__"); }

}  // namespace

Journal::Facts::Facts(std::shared_ptr<kafka::Scenario const> of, std::vector<ServerFolder> brokers)
    : scenario(std::move(of)), clients(*scenario), records(clients), tails(std::move(brokers))
{
}
Journal::Facts::~Facts() = default;

void Journal::Facts::state(sim::Instant at, sim::Instant since, kafka::Observation is,
                           std::uint64_t change)
{
    if (auto const* partition = get_if<kafka::PartitionChanged>(&is))
        leaders[partition->partition] = partition->leader;
    if (std::string line = story_line(is, clients.names()); !line.empty())
        lines.push_back({at, std::move(line)});
    if (listener)
        listener(at, is);
    stated.push_back({at, since, std::move(is), change});
}

// Tracks the configurations that enable compaction, which can explain missing records.
void Journal::Facts::compacts(sim::Instant at, kafka::Observation const& fact)
{
    auto const* const config = get_if<kafka::ConfigChanged>(&fact);
    if (config != nullptr && config->key == "log.cleanup.policy")
        brokers_compact |= config->value.find("compact") != std::string::npos;
    if (config == nullptr || config->key != "cleanup.policy" ||
        config->value.find("compact") == std::string::npos ||
        !config->resource.starts_with("topic "))
        return;
    auto const topic = clients.topic(config->resource.substr(6));
    if (topic)
        compacted_topics.insert(*topic);
    for (auto const& [partition, leader] : leaders)
        if (partition.topic == topic)
            state(at, at, kafka::LogCompacted{leader, partition, {}, {}, {}, {}, {}, {}});
}

void Journal::Facts::change_isr(sim::Instant at, kafka::Observation const& fact)
{
    auto const* const change = get_if<kafka::PartitionChanged>(&fact);
    if (change == nullptr)
        return;
    std::size_t const before = std::exchange(isr_sizes[change->partition], change->isr.size());
    if (change->leader_changed || before == 0 || change->isr.size() == before)
        return;
    if (change->isr.size() < before)
        state(at, at, kafka::IsrShrunk{change->leader, change->partition, change->isr});
    else
        state(at, at, kafka::IsrExpanded{change->leader, change->partition, change->isr});
}

// A replica keeps the id of the topic that had its name when the replica was first seen.
std::optional<kafka::TopicId> Journal::Facts::topic_of(ReplicaChanges const& news)
{
    std::string const name =
        fmt::format("{}-{}", news.is.partition.topic, news.is.partition.partition);
    auto known = replicas.find({news.is.broker, name});
    if (known == replicas.end()) {
        auto const topic = clients.topic(news.is.partition.topic, news.seen);
        if (!topic)
            return std::nullopt;
        known = replicas.emplace(std::pair(news.is.broker, name), *topic).first;
    }
    kafka::TopicId const topic = known->second;
    if (news.is.deleted)
        replicas.erase(known);
    return topic;
}

bool Journal::Facts::tell(ReplicaChanges const& of_replica)
{
    auto const& [since, now, news] = of_replica;
    auto const topic = topic_of(of_replica);
    if (!topic)
        return false;
    kafka::TopicPartition const partition{*topic, news.partition.partition};
    for (auto const& [epoch, start] : news.epochs)
        epoch_starts.try_emplace({news.broker, partition, epoch}, start);
    if (news.deleted) {
        state(now, since, kafka::ReplicaDeleted{news.broker, partition});
        return true;
    }
    if (news.truncated_to && *news.truncated_to < news.end_before && !news.while_stopped) {
        ++truncations;
        lines.push_back({now, fmt::format("broker-{} truncates {} from offset {} to {}",
                                          news.broker.value, clients.names().partition(partition),
                                          news.end_before, *news.truncated_to)});
    }
    if (news.truncated_to)
        state(now, since,
              kafka::LogTruncated{news.broker, partition, kafka::Offset{news.end_before},
                                  kafka::Offset{*news.truncated_to}, kafka::no_offset});
    // The cause is retention, or the leader's log start offset.
    if (news.start > news.start_before)
        state(now, since,
              kafka::SegmentDeleted{news.broker, partition, kafka::DeletionReason::log_start,
                                    kafka::Offset{news.start_before}, kafka::Offset{news.start},
                                    now, now, sim::Duration{}, kafka::Offset{news.start}});
    bool const leads = leaders[partition] == news.broker;
    if (leads && news.partition.topic == group_log_name)
        for (std::string const& bytes : news.batches)
            if (auto const batch = kafka::BatchReader(bytes).next())
                for (kafka::Observation& fact : groups.committed(news.broker, *batch, clients))
                    state(now, since, std::move(fact));
    if (leads && news.partition.topic == transaction_log_name)
        for (std::string const& bytes : news.batches)
            if (auto const batch = kafka::BatchReader(bytes).next())
                for (kafka::Observation& fact :
                     coordinators.written(news.broker, news.partition.partition, *batch))
                    state(now, since, std::move(fact));
    if (is_internal(news.partition.topic))
        return true;
    for (std::string const& bytes : news.batches)
        if (auto const batch = kafka::BatchReader(bytes).next())
            for (kafka::BatchRef& record : records.records_of(*batch, partition, false))
                state(now, since,
                      kafka::RecordsAppended{news.broker, partition, leads, std::move(record)});
    return true;
}

// Records buffered in a producer when their topic is deleted go to the next topic with that name.
void Journal::Facts::follow(kafka::RecordsAcknowledged const& told)
{
    std::uint64_t const number = told.batch->first_number;
    kafka::TopicId const meant = clients.sent_to(told.client, number).topic;
    if (meant == told.partition.topic || meant == kafka::metadata_topic)
        return;
    for (auto one = stated.rbegin(); one != stated.rend(); ++one)
        if (auto* sent = get_if<kafka::RecordsSent>(&one->is);
            sent != nullptr && sent->client == told.client && sent->batch->first_number == number) {
            sent->partition = told.partition;
            return;
        }
}

bool Journal::Facts::tell(nlohmann::json const& fact)
{
    std::optional<kafka::Observation> is = clients.read(fact);
    if (!is)
        return false;
    sim::Instant const at{fact.at("at").get<std::int64_t>()};
    // A killed client never reports the outcome of its open transaction.
    if (auto const* began = get_if<kafka::TransactionBegan>(&*is)) {
        if (auto const open = transactions.find(began->client); open != transactions.end())
            state(at, at, kafka::TransactionEnded{began->client, open->second});
        transactions[began->client] = began->number;
    } else if (auto const* ended = get_if<kafka::TransactionEnded>(&*is)) {
        transactions.erase(ended->client);
    }
    if (auto const* told = get_if<kafka::RecordsAcknowledged>(&*is))
        follow(*told);
    std::vector<kafka::Observation> also;
    groups.see(*is, also);
    if (auto refused = coordinators.see(*is))
        also.push_back(*std::move(refused));
    if (auto const* deleted = get_if<kafka::RecordsDeleted>(&*is))
        also.emplace_back(
            kafka::LogStartRaised{leaders[deleted->partition], deleted->partition, kafka::no_epoch,
                                  kafka::LogStartReason::client_record_deletion, kafka::Offset{0},
                                  deleted->low_watermark, deleted->low_watermark});
    state(at, at, *std::move(is));
    for (kafka::Observation& one : also)
        state(at, at, std::move(one));
    return true;
}

Journal::Journal(std::shared_ptr<kafka::Scenario const> scenario, std::vector<ServerFolder> brokers)
    : facts_(std::make_unique<Facts>(std::move(scenario), std::move(brokers)))
{
}
Journal::Journal(Journal&&) noexcept = default;
Journal& Journal::operator=(Journal&&) noexcept = default;
Journal::~Journal() = default;

void Journal::listen(Listener listener) { facts_->listener = std::move(listener); }
kafka::Names const& Journal::names() const { return facts_->clients.names(); }

void Journal::add(MetadataChange const& change)
{
    ++facts_->changes;
    for (kafka::Observation const& fact : change.means) {
        facts_->clients.see(change.at, fact);
        facts_->state(change.at, change.at, fact, facts_->changes);
        facts_->compacts(change.at, fact);
        facts_->change_isr(change.at, fact);
    }
}

void Journal::metadata_until(sim::Instant moment) { facts_->clients.metadata_until(moment); }

void Journal::look(sim::Instant now, std::set<std::string> const& stopped)
{
    Facts& facts = *facts_;
    for (ReplicaTails::Changes& news : facts.tails.look(stopped))
        facts.waiting_news.push_back({facts.looked, now, std::move(news)});
    for (auto news = std::move(facts.waiting_news); !news.empty(); news.pop_front())
        if (!facts.tell(news.front()))
            facts.waiting_news.push_back(std::move(news.front()));
    facts.looked = now;
    for (nlohmann::json& fact : std::exchange(facts.waiting, {}))
        if (!facts.tell(fact))
            facts.waiting.push_back(std::move(fact));
}

void Journal::add(nlohmann::json const& fact)
{
    // Queue behind any deferred reports, to preserve each client's order.
    if (!facts_->waiting.empty() || !facts_->tell(fact))
        facts_->waiting.push_back(fact);
}

void Journal::happened(sim::Instant at, std::string line)
{
    facts_->lines.push_back({at, std::move(line)});
}

void Journal::crashed(sim::Instant at, std::string const& process)
{
    if (auto const client = facts_->clients.client(process)) {
        facts_->gone.emplace_back(at, *client);
        facts_->groups.gone(*client);
    } else
        facts_->crashes.emplace_back(at, process);
    happened(at, process + " crashes");
}

void Journal::gave_up(sim::Instant at, std::string const& server)
{
    ++facts_->halts;
    happened(at, server + " exits unexpectedly");
}

std::vector<Journal::Line> Journal::story() const
{
    std::vector<Line> lines = facts_->lines;
    std::stable_sort(lines.begin(), lines.end(),
                     [](Line const& a, Line const& b) { return a.at < b.at; });
    return lines;
}

}  // namespace odradek::cli
