// What judges keep of each partition: found by topic and number without a search, walked in order.
#pragma once

#include <cstddef>
#include <vector>

#include "model/types.h"

namespace odradek::kafka::check {

// A reference lasts until another partition is met for the first time.
template <class T>
class ByPartition {
public:
    // Made when it is met for the first time.
    T& operator[](TopicPartition id)
    {
        auto const number = static_cast<std::size_t>(id.partition);
        if (id.topic.value < topics_.size() && number < topics_[id.topic.value].size())
            return topics_[id.topic.value][number];
        return make(id.topic.value, number);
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
    [[gnu::noinline]] T& make(std::size_t topic, std::size_t number)
    {
        if (topics_.size() <= topic)
            topics_.resize(topic + 1);
        topics_[topic].resize(number + 1);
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

    std::vector<std::vector<T>> topics_;
};

}  // namespace odradek::kafka::check
