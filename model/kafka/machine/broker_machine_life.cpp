// A broker machine's restarts, pauses, thread pool resizing and usage statistics. Source:
// SocketServer.DataPlaneAcceptor, KafkaRequestHandlerPool.resizeThreadPool,
// AbstractFetcherManager.resizeThreadPool.
#include <utility>

#include "model/kafka/machine/broker_machine.h"

namespace odradek::kafka {

void BrokerMachine::paused(Instant from, Instant to) { apply_pause(from, to - from); }

std::vector<RequestId> BrokerMachine::set_threads(Instant now, ThreadConfig const& threads)
{
    auto const as_count = [](std::int32_t number) { return static_cast<std::size_t>(number); };
    network_.resize(as_count(threads.num_network_threads), now);
    next_thread_ %= network_.count();
    handlers_.resize(as_count(threads.num_io_threads), now);
    fetchers_for_leader_ = as_count(threads.num_replica_fetchers);
    for (Fetchers& fetchers : fetchers_)
        fetchers.threads.resize(fetchers_for_leader_, now);
    // A removed handler still finishes its current request.
    for (RunningAppend& append : running_)
        if (append.handler && *append.handler >= handlers_.count())
            append.handler.reset();
    std::vector<RequestId> closed;
    std::erase_if(connections_, [&](Connection const& connection) {
        if (connection.thread >= network_.count())
            closed.push_back({connection.number, connection.generation, 0, {}});
        return connection.thread >= network_.count();
    });
    return closed;
}

void BrokerMachine::begin_life(Instant now)
{
    processor_.restart(now);
    network_.reset(now);
    handlers_.reset(now);
    fetchers_.clear();
    memory_.reset();
    queue_.reset();
    locks_.reset();
    connections_.clear();
    running_.clear();
}

MachineUse BrokerMachine::use(Instant now) const
{
    MachineUse use = use_;
    MachineUse::Kind fetchers{"replica fetchers", {}, 0};
    for (Fetchers const& group : fetchers_) {
        fetchers.busy += group.threads.busy();
        fetchers.threads += static_cast<std::int64_t>(group.threads.count());
    }
    use.threads = {
        {"network threads", network_.busy(), static_cast<std::int64_t>(network_.count())},
        {"request handlers", handlers_.busy(), static_cast<std::int64_t>(handlers_.count())},
        fetchers};
    use.collections = processor_.collector().collections(now);
    use.paused = processor_.collector().paused(now);
    return use;
}

}  // namespace odradek::kafka
