#include "model/cluster/steps/orders.h"

#include "model/client/share_consumer.h"
#include "model/cluster/process.h"

namespace odradek::kafka {

bool deliver_command(Engine& engine, NodeId node, Order const& order,
                     std::optional<std::uint32_t>& request)
{
    if (auto const* const admin_request = std::get_if<AdminRequest>(&order))
        return engine.call(node, "admin", [&](Process& process, Env const& env, Out& out) {
            request = process.as<Admin>()->ask(env, *admin_request, out);
        });
    if (auto const* const call = std::get_if<CallCommand>(&order))
        return engine.call(
            node, call_text(call->details), [&](Process& process, Env const& env, Out& out) {
                process.as<ScriptedClient>()->call(env, ClientCall{call->id, call->details}, out);
            });
    auto const* const consumer = std::get_if<ConsumerCommand>(&order);
    bool const seeks = consumer != nullptr && consumer->seek;
    return engine.call(
        node, seeks ? "seek" : "set-workload", [&](Process& process, Env const& env, Out& out) {
            if (consumer == nullptr) {
                auto const& rate = std::get<std::optional<Rate>>(order);
                process.as<Producer>()->set_rate(env, rate, out);
            } else if (auto* const member = process.as<ShareConsumer>()) {
                member->set_processing(consumer->processing, consumer->per_record);
            } else if (seeks) {
                SeekDetails const& seek = *consumer->seek;
                process.as<Reader>()->seek(env, seek.topic, seek.partition, seek.to, out);
            } else if (auto* const transformer = process.as<Transformer>()) {
                process.as<Reader>()->set_processing(consumer->processing, consumer->per_record);
                transformer->set_paused(env, consumer->paused, out);
            } else {
                Reader& reader = *process.as<Reader>();
                reader.set_processing(consumer->processing, consumer->per_record);
                reader.set_paused(env, consumer->paused, out);
            }
        });
}

std::vector<QueuedCommands::Entry> QueuedCommands::take(NodeId node)
{
    auto const others = std::stable_partition(
        orders_.begin(), orders_.end(), [&](Entry const& entry) { return entry.node == node; });
    std::vector<Entry> taken(std::make_move_iterator(orders_.begin()),
                             std::make_move_iterator(others));
    orders_.erase(orders_.begin(), others);
    return taken;
}

}  // namespace odradek::kafka
