#include "model/base/words/topic.h"

#include <utility>

#include <fmt/format.h>

#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

namespace {

std::string counted_partitions(std::size_t count)
{
    return fmt::format("{} partition{}", count, count == 1 ? "" : "s");
}

sim::Note explained_topic_note(std::string line, std::string plain)
{
    sim::Note note = std::move(line);
    note.plain = std::move(plain);
    return note;
}

}  // namespace

sim::Note words_of(TopicDecided const& is, sim::Who const& /*who*/)
{
    return explained_topic_note(
        fmt::format("creates topic {} with {} partitions and replication factor {}", is.topic,
                    is.partitions, is.replicas),
        fmt::format("creates topic {} with {}, each on {} broker{}", is.topic,
                    counted_partitions(is.partitions), is.replicas, is.replicas == 1 ? "" : "s"));
}

sim::Note words_of(TopicGrows const& is, sim::Who const& /*who*/)
{
    return explained_topic_note(
        fmt::format("expands topic {} to {} partitions (was {})", is.topic, is.after, is.before),
        fmt::format("expands topic {} to {} partitions (was {})", is.topic, is.after, is.before));
}

sim::Note words_of(TopicRemoved const& is, sim::Who const& /*who*/)
{
    return explained_topic_note(
        fmt::format("deletes topic {} with its {} partitions and its configuration", is.topic,
                    is.partitions),
        fmt::format("deletes topic {} and its {}", is.topic,
                    counted_partitions(static_cast<std::size_t>(is.partitions))));
}

sim::Note words_of(TopicRefused const& is, sim::Who const& /*who*/)
{
    using Wish = TopicRefused::Wish;
    char const* const wish = is.wish == Wish::create ? "cannot create"
                             : is.wish == Wish::grow ? "cannot add partitions to"
                                                     : "cannot delete";
    char const* const outcome = is.wish == Wish::create ? "cannot be created"
                                : is.wish == Wish::grow ? "cannot be expanded"
                                                        : "cannot be deleted";
    return in_sense(
        is.wish,
        explained_topic_note(
            fmt::format("{} topic {}: {} ({})", wish, is.topic, to_string(is.error), is.message),
            fmt::format("topic {} {}: {}", is.topic, outcome,
                        is.message.empty() ? to_string(is.error) : std::string(is.message))));
}

sim::Note words_of(NotPreferred const& is, sim::Who const& who)
{
    return explained_topic_note(
        fmt::format("replica placement for {}: {} is {}", is.topic, name(is.broker, who),
                    is.is_shutting_down ? "shutting down and is excluded"
                                        : "fenced and is used only as a last resort"),
        fmt::format("replica placement for topic {} {} {}, which is {}", is.topic,
                    is.is_shutting_down ? "excludes" : "tries to avoid", name(is.broker, who),
                    is.is_shutting_down ? "shutting down" : "fenced"));
}

sim::Note words_of(PartitionPlaced const& is, sim::Who const& who)
{
    sim::Note note = explained_topic_note(
        fmt::format("assigns {} to replicas {}, leader {}, ISR {}", name(is.partition),
                    ids(is.replicas), name(is.leader, who), ids(is.isr)),
        fmt::format("{} is assigned to {}, with {} as leader", name(is.partition),
                    names(is.replicas, who), name(is.leader, who)));
    note.decides = decided(Matter::Kind::partition, name(is.partition));
    return note;
}

}  // namespace odradek::kafka::words
