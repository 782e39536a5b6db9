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

sim::Note words_of(TopicDecided const& event, sim::Who const& /*node_names*/)
{
    return explained_topic_note(
        fmt::format("creates topic {} with {} partitions and replication factor {}", event.topic,
                    event.partitions, event.replicas),
        fmt::format("creates topic {} with {}, each on {} broker{}", event.topic,
                    counted_partitions(event.partitions), event.replicas,
                    event.replicas == 1 ? "" : "s"));
}

sim::Note words_of(TopicGrows const& event, sim::Who const& /*node_names*/)
{
    return explained_topic_note(fmt::format("expands topic {} to {} partitions (was {})",
                                            event.topic, event.after, event.before),
                                fmt::format("expands topic {} to {} partitions (was {})",
                                            event.topic, event.after, event.before));
}

sim::Note words_of(TopicRemoved const& event, sim::Who const& /*node_names*/)
{
    return explained_topic_note(
        fmt::format("deletes topic {} with its {} partitions and its configuration", event.topic,
                    event.partitions),
        fmt::format("deletes topic {} and its {}", event.topic,
                    counted_partitions(static_cast<std::size_t>(event.partitions))));
}

sim::Note words_of(TopicRefused const& event, sim::Who const& /*node_names*/)
{
    using Wish = TopicRefused::Wish;
    char const* const failure = event.operation == Wish::create ? "cannot create"
                                : event.operation == Wish::grow ? "cannot add partitions to"
                                                                : "cannot delete";
    char const* const outcome = event.operation == Wish::create ? "cannot be created"
                                : event.operation == Wish::grow ? "cannot be expanded"
                                                                : "cannot be deleted";
    return with_variant(
        event.operation,
        explained_topic_note(fmt::format("{} topic {}: {} ({})", failure, event.topic,
                                         to_string(event.error), event.message),
                             fmt::format("topic {} {}: {}", event.topic, outcome,
                                         event.message.empty() ? to_string(event.error)
                                                               : std::string(event.message))));
}

sim::Note words_of(NotPreferred const& event, sim::Who const& node_names)
{
    return explained_topic_note(
        fmt::format("replica placement for {}: {} is {}", event.topic,
                    name(event.broker, node_names),
                    event.is_shutting_down ? "shutting down and is excluded"
                                           : "fenced and is used only as a last resort"),
        fmt::format("replica placement for topic {} {} {}, which is {}", event.topic,
                    event.is_shutting_down ? "excludes" : "tries to avoid",
                    name(event.broker, node_names),
                    event.is_shutting_down ? "shutting down" : "fenced"));
}

sim::Note words_of(PartitionPlaced const& event, sim::Who const& node_names)
{
    sim::Note note = explained_topic_note(
        fmt::format("assigns {} to replicas {}, leader {}, ISR {}", name(event.partition),
                    ids(event.replicas), name(event.leader, node_names), ids(event.isr)),
        fmt::format("{} is assigned to {}, with {} as leader", name(event.partition),
                    names(event.replicas, node_names), name(event.leader, node_names)));
    note.decides = decided(Matter::Kind::partition, name(event.partition));
    return note;
}

}  // namespace odradek::kafka::words
