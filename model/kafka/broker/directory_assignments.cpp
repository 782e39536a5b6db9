#include "model/kafka/broker/directory_assignments.h"

#include <algorithm>
#include <utility>

#include "model/base/words/broker.h"

namespace odradek::kafka {

using namespace sim::literals;

namespace {

// AssignReplicasToDirsRequest.MAX_ASSIGNMENTS_PER_REQUEST.
constexpr std::size_t most_assignments = 2250;
constexpr sim::Site assignments_backoff_site("broker.assignments-backoff");

// ExponentialBackoff(100 ms, 2, 10 s, 0.02).
Duration backoff(Env const& env, int failures)
{
    Duration term = 100_ms;
    for (int i = 1; i < failures && term < 10_s; ++i)
        term = term * 2;
    term = std::min(term, Duration{10_s});
    return env.between(assignments_backoff_site, term - term / 50, term + term / 50);
}

// Assignment.valid: the topic is there and this broker is among the replicas.
bool makes_sense(MetadataImage const& image, TopicPartition partition, BrokerId broker)
{
    PartitionRegistration const* const registration = image.partition(partition);
    return registration != nullptr && registration->has_replica(broker);
}

}  // namespace

DirectoryAssignments::DirectoryAssignments(BrokerId broker)
    : broker_(broker), channel_(Channel::directories, 30_s)
{
}

void DirectoryAssignments::set_controller(Env const& env, std::optional<NodeId> controller,
                                          MetadataImage const& image, Out& out)
{
    if (channel_.set_leader(controller))
        send(env, image, out);
}

void DirectoryAssignments::assign(TopicPartition partition, DirectoryId directory)
{
    ready_[partition] = directory;
}

// What was sent, where nothing newer is waiting.
void DirectoryAssignments::put_back()
{
    for (AssignedReplica const& sent : std::exchange(in_flight_, {}))
        ready_.try_emplace(sent.partition, sent.directory);
}

void DirectoryAssignments::send(Env const& env, MetadataImage const& image, Out& out)
{
    if (ready_.empty() || !in_flight_.empty() || paused_)
        return;
    if (!channel_.make_ready(env, out))
        return;
    BrokerRegistration const* const self = image.broker(broker_);
    AssignReplicasToDirsRequest request;
    request.broker = broker_;
    request.broker_epoch = self != nullptr ? self->epoch : no_broker_epoch;
    while (!ready_.empty() && request.replicas.size() < most_assignments) {
        auto const next = ready_.begin();
        if (makes_sense(image, next->first, broker_))
            request.replicas.push_back({next->first, next->second});
        ready_.erase(next);
    }
    if (request.replicas.empty()) {
        channel_.rest();
        return;
    }
    in_flight_ = request.replicas;
    out.note(words::DirectoriesTold{in_flight_.size()});
    channel_.send(env, std::move(request), out);
}

void DirectoryAssignments::on_channel(Env const& env, ChannelEvent const& event,
                                      MetadataImage const& image, Out& out)
{
    bool answered = false;
    switch (channel_.on_event(env, event, out)) {
    case ControllerChannel::Answer::none:
        break;
    case ControllerChannel::Answer::lost:
        failed(env, std::nullopt, out);
        break;
    case ControllerChannel::Answer::stale:
        return;
    case ControllerChannel::Answer::again:
        put_back();
        break;
    case ControllerChannel::Answer::final:
        on_response(env, get<AssignReplicasToDirsResponse>(*event.message), out);
        answered = !paused_;
        break;
    }
    send(env, image, out);
    if (answered && ready_.empty())
        channel_.rest();
}

void DirectoryAssignments::on_timer(Env const& env, MetadataImage const& image, Out& out)
{
    paused_ = false;
    send(env, image, out);
}

// Assigning again what was assigned already changes nothing, so everything simply goes again.
void DirectoryAssignments::failed(Env const& env, std::optional<Error> why, Out& out)
{
    put_back();
    ++failures_;
    Duration const delay = backoff(env, failures_);
    out.note(words::DirectoriesNotTaken{why, delay});
    paused_ = true;
    out.arm(timer(TimerKind::assign_replicas), delay);
}

void DirectoryAssignments::on_response(Env const& env, AssignReplicasToDirsResponse const& response,
                                       Out& out)
{
    if (response.error != Error::none)
        return failed(env, response.error, out);
    failures_ = 0;
    std::erase_if(in_flight_, [&](AssignedReplica const& sent) {
        auto const answer = std::find_if(
            response.replicas.begin(), response.replicas.end(),
            [&](AssignedReplicaResponse const& a) { return a.partition == sent.partition; });
        bool const accepted = answer != response.replicas.end() && answer->error == Error::none;
        if (accepted && reports_)
            accepted_.push_back(sent);
        return accepted;
    });
    // Kafka sends what was refused again at once, as fast as the answers come; so it is here, but
    // with the pause that a failed request has.
    if (!in_flight_.empty()) {
        put_back();
        paused_ = true;
        out.arm(timer(TimerKind::assign_replicas), backoff(env, 1));
    }
}

}  // namespace odradek::kafka
