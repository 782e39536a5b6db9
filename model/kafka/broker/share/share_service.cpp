#include "model/kafka/broker/share/share_service.h"

#include <algorithm>
#include <utility>

#include "model/kafka/broker/share_service_factory.h"

namespace odradek::kafka::share {

namespace {

Persister::Context persister_context(ServiceContext const& at)
{
    return {at.env, at.image, at.out};
}

}  // namespace

std::unique_ptr<BrokerService> ShareService::clone() const
{
    return std::make_unique<ShareService>(*this);
}

void ShareService::on_metadata(ServiceContext const& at, MetadataDelta const& delta)
{
    coordination_.on_metadata(at, delta);
    requests_.on_metadata(at, delta);
}

bool ShareService::on_request(ServiceContext const& at, RequestId request, Message const& message)
{
    if (auto const* const fetch = get_if<ShareFetchRequest>(&message))
        requests_.on_fetch(at, request, *fetch);
    else if (auto const* const acknowledge = get_if<ShareAcknowledgeRequest>(&message))
        requests_.on_acknowledge(at, request, *acknowledge);
    else
        return coordination_.on_request(at, request, message);
    in_use_ = true;
    return true;
}

void ShareService::on_channel(ServiceContext const& at, ChannelEvent const& event)
{
    if (event.channel() == Channel::share_persister)
        persister_.on_channel(persister_context(at), event);
    else if (event.channel() == Channel::dead_letters)
        dead_letters_.on_channel(at, event);
    else
        coordination_.on_channel(at, event);
}

// after_input() handles the deadlines.
void ShareService::on_timer(ServiceContext const& at, Timer which)
{
    if (which == client_disconnect_timer)
        requests_.on_client_disconnect(at);
    else
        armed_ = Instant::never();
}

bool ShareService::after_input(ServiceContext const& at)
{
    auto calls = coordination_.take_calls(at);
    in_use_ = in_use_ || !calls.empty();
    if (!in_use_)
        return false;
    Instant next = poll_leader(at);
    for (auto& call : calls)
        persister_.submit(persister_context(at),
                          {Persister::Caller::group_coordinator, call.ticket, call.operation,
                           std::move(call.group), std::move(call.data)});
    persister_.send(persister_context(at));
    dead_letters_.send(at);
    next = std::min({next, persister_.next_retry(), dead_letters_.next_retry()});
    if (next < armed_) {
        armed_ = next;
        at.out.arm(timer(TimerKind::share_partition), next - at.env.now);
    }
    return deliver_results(at) || !calls.empty();
}

// Returns the next deadline of a lock or a request.
Instant ShareService::poll_leader(ServiceContext const& at)
{
    SharePartitionManager& manager = requests_.manager();
    for (;;) {
        Instant const next_lock = manager.poll(at);
        SharePartitionManager::Effects effects = manager.take_effects();
        for (Persister::Call& call : effects.calls)
            persister_.submit(persister_context(at), std::move(call));
        for (DeadLetterWriter::Job& job : effects.dead_letters)
            dead_letters_.submit(at, std::move(job));
        Instant const next_request = requests_.poll(at, effects);
        if (!manager.has_effects())
            return std::min(next_lock, next_request);
    }
}

bool ShareService::deliver_results(ServiceContext const& at)
{
    auto const calls = persister_.take_results();
    for (Persister::Call const& call : calls) {
        if (call.caller == Persister::Caller::leader)
            requests_.manager().on_result(at, call);
        else
            coordination_.on_result(at, call.ticket, call.data);
    }
    auto const jobs = dead_letters_.take_results();
    for (DeadLetterWriter::Job const& job : jobs)
        requests_.manager().on_result(at, job);
    return !calls.empty() || !jobs.empty();
}

}  // namespace odradek::kafka::share

namespace odradek::kafka {

std::unique_ptr<BrokerService> make_share_service()
{
    return std::make_unique<share::ShareService>();
}

}  // namespace odradek::kafka
