#include "model/client/producer/partitioner_class.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "model/scenario/sections/partitioner_choice.h"

namespace odradek::kafka {

namespace {

constexpr sim::Site sticky_site("producer.sticky-partition");
constexpr sim::Site share_site("producer.partition-share");

std::int32_t by_key(ChosenPartitioner::Topic const& topic, Arrivals::Record const& record)
{
    return record.key_hash % topic.partitions;
}

}  // namespace

ChosenPartitioner::ChosenPartitioner(ProducerConfig const& config, PartitionerSpec spec,
                                     bool asked_once)
    : class_(config.partitioner),
      spec_(effective_partitioner(config, std::move(spec))),
      asked_once_(asked_once || config.is_librdkafka)
{
}

std::int32_t ChosenPartitioner::partition(Env const& env, Topic const& topic,
                                          Arrivals::Record const& record)
{
    if (!chosen_)
        chosen_ = choose(env, topic, record);
    return *chosen_;
}

bool ChosenPartitioner::asked_again(Env const& env, Topic const& topic,
                                    Arrivals::Record const& record)
{
    if (asked_once_ || spec_.name || std::exchange(again_, true))
        return false;
    // StickyPartitionCache.nextPartition: this batch is full, the next goes elsewhere.
    bool const sticks = class_ == PartitionerClass::uniform_sticky ||
                        (class_ == PartitionerClass::sticky && record.key_hash < 0);
    if (sticks)
        if (std::int32_t& stuck = sticky(env, topic); stuck == *chosen_)
            stuck = another(env, topic, stuck);
    chosen_.reset();
    return true;
}

void ChosenPartitioner::appended()
{
    chosen_.reset();
    again_ = false;
}

std::int32_t ChosenPartitioner::choose(Env const& env, Topic const& topic,
                                       Arrivals::Record const& record)
{
    if (spec_.name) {
        if (librdkafka_.size() <= topic.index)
            librdkafka_.resize(topic.index + 1);
        auto const key = record.given != nullptr ? record.given->key
                         : record.key_hash < 0   ? std::nullopt
                                                 : std::optional{topic.shape->key_text(record.key)};
        return librdkafka_[topic.index].partition(env, spec_, key, topic.partitions,
                                                  topic.available, topic.at);
    }
    if (!spec_.empty())
        return by_spec(env, topic, record);
    if (class_ == PartitionerClass::round_robin) {
        if (counters_.size() <= topic.index)
            counters_.resize(topic.index + 1);
        std::uint32_t const next = counters_[topic.index]++ & 0x7fffffffU;
        return topic.available.empty()
                   ? static_cast<std::int32_t>(next % static_cast<std::uint32_t>(topic.partitions))
                   : topic.available[next % topic.available.size()];
    }
    if (class_ == PartitionerClass::sticky && record.key_hash >= 0)
        return by_key(topic, record);
    return sticky(env, topic);
}

std::int32_t ChosenPartitioner::by_spec(Env const& env, Topic const& topic,
                                        Arrivals::Record const& record) const
{
    if (record.key_hash >= 0)
        for (PartitionerSpec::Rule const& rule : spec_.keys)
            if (record.key >= rule.first && record.key <= rule.last)
                return rule.partition;
    if (spec_.shares.empty())
        return record.key_hash >= 0 ? by_key(topic, record) : another(env, topic, -1);
    std::uint64_t drawn = env.below(
        share_site, std::accumulate(spec_.shares.begin(), spec_.shares.end(), std::uint64_t{0}));
    std::int32_t partition = 0;
    for (std::uint64_t const share : spec_.shares) {
        if (drawn < share)
            break;
        drawn -= share;
        ++partition;
    }
    return partition;
}

std::int32_t& ChosenPartitioner::sticky(Env const& env, Topic const& topic)
{
    if (stuck_with_.size() <= topic.index)
        stuck_with_.resize(topic.index + 1, -1);
    std::int32_t& stuck = stuck_with_[topic.index];
    if (stuck < 0)
        stuck = another(env, topic, -1);
    return stuck;
}

// Any that has a leader, but not `than` if there is another; any at all when none has.
std::int32_t ChosenPartitioner::another(Env const& env, Topic const& topic, std::int32_t than)
{
    if (topic.available.empty())
        return static_cast<std::int32_t>(
            env.below(sticky_site, static_cast<std::uint64_t>(topic.partitions)));
    std::vector<std::int32_t> others = topic.available;
    if (others.size() > 1)
        std::erase(others, than);
    return others[env.below(sticky_site, others.size())];
}

}  // namespace odradek::kafka
