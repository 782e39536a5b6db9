#include "model/kafka/share/persister/persister.h"

#include <cstddef>
#include <optional>

#include <fmt/format.h>

#include "model/base/messages/groups/find_coordinator.h"
#include "model/base/words/matter.h"
#include "model/kafka/coordinator/internal_topic.h"

namespace odradek::kafka::share {

namespace {

constexpr sim::Site persister_lookup_site("share.persister.lookup-broker");

struct StateCallFailed {
    Persister::Call const& call;
    std::string partition;
    Error error;
    std::optional<Duration> retry_delay;
};

sim::Note words_of(StateCallFailed const& failed, sim::Who const& /*who*/)
{
    return note_on(
        Matter::Kind::group, failed.call.group,
        fmt::format("{} for {} fails with {} and is {}", to_string(failed.call.operation),
                    failed.partition, to_string(failed.error),
                    failed.retry_delay ? fmt::format("retried in {} ms", failed.retry_delay->ms())
                                       : "not retried"));
}

bool persister_retries(Error error)
{
    return error == Error::coordinator_not_available || error == Error::not_coordinator ||
           error == Error::coordinator_load_in_progress ||
           error == Error::unknown_topic_or_partition || error == Error::network_exception;
}

}  // namespace

void Persister::submit(Context const& at, Call call)
{
    auto const partition = internal_partition_in(
        at.image, share_state_topic_name, share_coordinator_key(call.group, call.data.partition));
    if (auto const* const leader = partition ? live_leader(at.image, *partition) : nullptr)
        return enqueue(leader->node, std::move(call));
    std::vector<NodeId> alive;
    for (BrokerRegistration const& broker : at.image.brokers())
        if (!broker.fenced)
            alive.push_back(broker.node);
    if (alive.empty()) {
        call.data.error = Error::coordinator_not_available;
        return results_.push_back(std::move(call));
    }
    NodeId const node = alive[at.env.below(persister_lookup_site, alive.size())];
    requests_[node].push_back({.is_lookup = true, .calls = {std::move(call)}});
}

void Persister::enqueue(NodeId coordinator, Call call)
{
    std::deque<Request>& queue = requests_[coordinator];
    for (Request& request : queue) {
        Call const& first = request.calls.front();
        if (!request.sent && !request.is_lookup && first.operation == call.operation &&
            first.group == call.group)
            return request.calls.push_back(std::move(call));
    }
    queue.push_back({.calls = {std::move(call)}});
}

Instant Persister::next_retry() const
{
    return retries_.empty() ? Instant::never() : retries_.begin()->first;
}

void Persister::send(Context const& at)
{
    while (next_retry() <= at.env.now)
        submit(at, std::move(retries_.extract(retries_.begin()).mapped()));
    for (auto& [node, queue] : requests_) {
        if (queue.empty() || queue.front().sent || !network_.make_ready(at.env, node, at.out))
            continue;
        Request& request = queue.front();
        request.sent = true;
        Call const& first = request.calls.front();
        if (request.is_lookup) {
            FindCoordinatorRequest lookup{CoordinatorType::share,
                                          share_coordinator_key(first.group, first.data.partition)};
            network_.send(at.env, node, std::move(lookup), 0, at.out);
            continue;
        }
        ShareStateRequest message{first.operation, first.group, {}};
        for (Call const& call : request.calls)
            message.partitions.push_back(call.data);
        network_.send(at.env, node, std::move(message), 0, at.out);
    }
}

void Persister::on_channel(Context const& at, ChannelEvent const& event)
{
    if (event.kind != ChannelEvent::Kind::response) {
        for (auto const& lost : on_connection_event(network_, at.env, event, at.out))
            for (Request& request : std::exchange(requests_[lost.node], {}))
                for (Call& call : request.calls)
                    on_error(at, call,
                             request.is_lookup ? call.failed_lookups : call.failed_requests,
                             Error::network_exception);
    } else if (network_.on_response(at.env, event.peer, event.correlation)) {
        std::deque<Request>& queue = requests_.at(event.peer.node);
        Request request = std::move(queue.front());
        queue.pop_front();
        on_response(at, std::move(request), *event.message);
    }
}

void Persister::on_response(Context const& at, Request request, Message const& response)
{
    if (auto const* const found = get_if<FindCoordinatorResponse>(&response)) {
        Call& call = request.calls.front();
        if (found->error != Error::none)
            return on_error(at, call, call.failed_lookups, found->error);
        call.failed_lookups = 0;
        return enqueue(found->node, std::move(call));
    }
    for (std::size_t i = 0; i < request.calls.size(); ++i) {
        Call& call = request.calls[i];
        ShareStatePartition const& result = get<ShareStateResponse>(response).partitions.at(i);
        if (result.error == Error::none) {
            call.data = result;
            results_.push_back(std::move(call));
        } else {
            on_error(at, call, call.failed_requests, result.error);
        }
    }
}

// Moves the call to the retries or to the results.
void Persister::on_error(Context const& at, Call& call, int& failures, Error error)
{
    auto const delay = persister_retries(error) ? next_retry_delay(at.env, failures) : std::nullopt;
    at.out.note(StateCallFailed{call, at.image.name_of(call.data.partition), error, delay});
    if (delay) {
        retries_.emplace(at.env.now + *delay, std::move(call));
    } else {
        call.data.error = error;
        results_.push_back(std::move(call));
    }
}

}  // namespace odradek::kafka::share
