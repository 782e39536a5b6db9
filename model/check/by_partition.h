// What judges keep of each partition: found by topic and number without a search, walked in order.
#pragma once

#include <cstddef>
#include <cstdint>

#include "model/base/protocol/types.h"
#include "sim/containers/numbered.h"
#include "sim/ensure.h"

namespace odradek::kafka::check {

// A reference lasts until another partition is met for the first time.
template <class T>
class ByPartition {
public:
    // Made when it is met for the first time.
    T& operator[](TopicPartition id)
    {
        auto const number = static_cast<std::size_t>(id.partition);
        return has(id) ? topics_[id.topic.value][number] : make(id.topic.value, number);
    }
    // Null where has() is false.
    T const* find(TopicPartition id) const
    {
        return has(id) ? &topics_[id.topic.value][static_cast<std::size_t>(id.partition)] : nullptr;
    }
    // False: it was never met, nor one behind it in its topic.
    bool has(TopicPartition id) const
    {
        return id.topic.value < topics_.size() &&
               static_cast<std::size_t>(id.partition) < topics_[id.topic.value].size();
    }
    // Calls visit(TopicPartition, T&) in order; also for those never met before the last of their
    // topic.
    template <class Visit>
    void for_each(Visit&& visit)
    {
        visit_all(topics_, visit);
    }
    template <class Visit>
    void for_each(Visit&& visit) const
    {
        visit_all(topics_, visit);
    }

private:
    T& make(std::size_t topic, std::size_t number)
    {
        while (topics_.size() <= topic)
            topics_.add();
        ENSURE(number <= INT32_MAX, "partitions are numbered from 0");
        while (topics_[topic].size() <= number)
            topics_[topic].emplace_back();
        return topics_[topic][number];
    }
    template <class Topics, class Visit>
    static void visit_all(Topics& topics, Visit& visit)
    {
        for (std::size_t topic = 0; topic < topics.size(); ++topic)
            for (std::size_t number = 0; number < topics[topic].size(); ++number)
                visit(TopicPartition{TopicId{static_cast<std::uint32_t>(topic)},
                                     static_cast<std::int32_t>(number)},
                      topics[topic][number]);
    }

    sim::Numbered<std::vector<T>> topics_;
};

}  // namespace odradek::kafka::check
