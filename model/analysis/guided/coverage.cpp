#include "model/analysis/guided/coverage.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/any.h"
#include "model/cluster/process.h"
#include "model/cluster/situation.h"

namespace odradek::kafka::guided {

namespace {

template <class Value>
std::uint64_t ordering(Value left, Value right)
{
    return left < right ? 0 : left == right ? 1 : 2;
}

// Keeps an observation's flags, enums, numbers of brokers, and the order of its offsets.
struct ObservationShape {
    Signal signal;
    std::optional<Offset> previous{};

    template <class Field>
    void operator()(char const*, Field const& field)
    {
        if constexpr (std::is_same_v<Field, bool> || std::is_enum_v<Field>) {
            signal.key = combine(signal.key, static_cast<std::uint64_t>(field));
        } else if constexpr (std::is_same_v<Field, TopicPartition>) {
            signal.partition = field;
        } else if constexpr (std::is_same_v<Field, Offset>) {
            signal.key = combine(signal.key, ordering(previous.value_or(field), field));
            previous = field;
        } else if constexpr (std::is_same_v<Field, std::vector<BrokerId>>) {
            signal.key = combine(signal.key, std::min<std::size_t>(field.size(), 2));
        }
    }
};

}  // namespace

void collect_signals(Cluster& cluster, std::vector<Signal>& signals)
{
    Engine& engine = cluster.engine();
    signals.clear();
    if (engine.last().is_message)
        signals.push_back({sim::Site::key_of(engine.last().message_name)});
    for (std::uint32_t const type : engine.output().note_types())
        signals.push_back({type});
    for (Observation const& observation : engine.observations()) {
        ObservationShape shape{{combine(observation.index(), 0)}};
        visit([&](auto const& fields) { describe_fields(fields, shape); }, observation);
        signals.push_back(shape.signal);
    }
}

Focus focus_of(Cluster& cluster, std::vector<Signal> const& signals)
{
    Engine& engine = cluster.engine();
    Focus focus{engine.last().node, {}, {}};
    if (engine.last().is_message)
        focus.peer = engine.last().sender;
    for (sim::Wish const& effect : engine.output().wishes())
        if (effect.kind == sim::WishKind::send)
            focus.peer = effect.peer.node;
        else if (effect.kind == sim::WishKind::reply)
            focus.peer = effect.request.client;
    // No selector names the remote store, so its client takes its place.
    if (std::optional<NodeId> const store = cluster.situation().roster.remote_store()) {
        if (focus.peer == store)
            focus.peer.reset();
        if (focus.node == store)
            focus.node = std::exchange(focus.peer, std::nullopt);
    }
    for (Signal const& signal : signals)
        if (signal.partition)
            focus.partition = signal.partition;
    return focus;
}

bool has_recovered(Situation const& cluster)
{
    bool recovered = true;
    cluster.image().for_each_partition([&](TopicPartition, PartitionRegistration const& partition) {
        recovered = recovered && partition.has_leader() &&
                    partition.isr.size() == partition.replicas.size();
    });
    for (NodeId const node : cluster.roster.clients())
        if (auto const* const reader = cluster.engine.process(node).as<Reader>();
            reader != nullptr && reader->group() != nullptr && cluster.engine.running(node))
            recovered = recovered && (reader->finished() || reader->group()->stable());
    return recovered;
}

}  // namespace odradek::kafka::guided
