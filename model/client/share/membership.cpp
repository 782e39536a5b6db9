#include "model/client/share/membership.h"

#include <algorithm>
#include <utility>

#include "model/client/membership/coordinator_request_manager.h"

namespace odradek::kafka::share_client {

Membership::Membership(ConsumerConfig const& config, std::string member_id)
    : network_(network_of(config, Channel::group_coordinator)), member_id_(std::move(member_id))
{
}

struct Membership::Responses {
    Membership& member;
    Context const& context;

    void answered(Lookup lookup, FindCoordinatorResponse const& response) const
    {
        if (response.error != Error::none)
            return lost(lookup, response.error);
        member.looking_up_ = false;
        member.failures_ = 0;
        member.coordinator_ = response.node;
    }
    void lost(Lookup, Error error) const
    {
        member.looking_up_ = false;
        member.next_request_ = context.retry_time(member.failures_++);
        if (!is_retriable(error))
            member.fatal_error_ = error;
    }
    void answered(Heartbeat, ShareGroupHeartbeatResponse const& response) const
    {
        --member.in_flight_;
        if (member.state_ == State::active)
            member.on_heartbeat(context, response);
    }
    void lost(Heartbeat, Error) const { --member.in_flight_; }
    void disconnected(NetworkClient::Lost const& connection) const
    {
        for (NetworkClient::Request const& request : connection.requests)
            member.requests_.lose(request.cookie, connection.error(), *this);
        context.metadata.request_update();
        // The loss of an idle connection goes unnoticed until the next heartbeat.
        if (member.coordinator_ != connection.node || context.env.now < member.next_request_)
            return;
        member.coordinator_.reset();
        member.subscription_sent_ = false;
        member.next_request_ = context.retry_time(member.failures_++);
    }
};

void Membership::on_channel(Context const& context, ChannelEvent const& event)
{
    requests_.on_event(network_, context.env, event, context.out, Responses{*this, context});
}

void Membership::on_poll(Instant deadline)
{
    poll_deadline_ = deadline;
    if (has_left())
        reset(State::active);
}

void Membership::leave()
{
    if (state_ == State::active)
        reset(fatal_error_ == Error::none ? State::leaving : State::left);
}

void Membership::reset(State state)
{
    state_ = state;
    epoch_ = state == State::active ? 0 : -1;
    next_request_ = {};
    target_.reset();
    assigned_.clear();
}

Instant Membership::advance(Context const& context)
{
    Instant const now = context.env.now;
    if (state_ == State::active && coordinator_ && now >= poll_deadline_) {
        context.trace("leaves the share group, because max.poll.interval.ms has elapsed");
        leave();
    }
    if (state_ == State::leaving && !coordinator_)
        state_ = State::left;
    if (state_ == State::left || fatal_error_ != Error::none)
        return Instant::never();
    reconcile(context);
    if (now >= next_request_) {
        if (!coordinator_)
            find_coordinator(context);
        else if (in_flight_ == 0 || state_ == State::leaving)
            send_heartbeat(context);
    }
    NextOf next{now};
    next.consider(next_request_);
    next.consider(poll_deadline_);
    return next.at;
}

void Membership::find_coordinator(Context const& context)
{
    if (looking_up_)
        return;
    std::optional<NodeId> const node = context.metadata.least_loaded(context.env, network_);
    if (!node || !network_.make_ready(context.env, *node, context.out))
        return;
    looking_up_ = true;
    requests_.send(network_, context.env, *node,
                   FindCoordinatorRequest{CoordinatorType::group, context.spec().group}, Lookup{},
                   context.out);
}

void Membership::send_heartbeat(Context const& context)
{
    if (!network_.make_ready(context.env, *coordinator_, context.out))
        return;
    ShareGroupHeartbeatRequest request;
    request.group = context.spec().group;
    request.member_id = member_id_;
    request.member_epoch = epoch_;
    request.client_id = context.setup.name;
    if (!std::exchange(subscription_sent_, true) || epoch_ == 0) {
        request.rack = context.config().client_rack;
        request.topics = context.setup.workload.topics;
        std::sort(request.topics->begin(), request.topics->end());
    }
    ++in_flight_;
    requests_.send(network_, context.env, *coordinator_, std::move(request), Heartbeat{},
                   context.out);
    if (state_ == State::leaving)
        state_ = State::left;
}

void Membership::on_heartbeat(Context const& context, ShareGroupHeartbeatResponse const& response)
{
    subscription_sent_ = response.error == Error::none;
    switch (response.error) {
    case Error::none:
        failures_ = 0;
        epoch_ = response.member_epoch;
        // A new assignment is confirmed by an immediate heartbeat.
        if (response.assignment && response.assignment != target_)
            target_ = response.assignment;
        else
            next_request_ = context.env.now + response.heartbeat_interval;
        break;
    case Error::not_coordinator:
    case Error::coordinator_not_available:
        coordinator_.reset();
        [[fallthrough]];
    case Error::coordinator_load_in_progress:
        next_request_ = context.retry_time(failures_++);
        break;
    case Error::fenced_member_epoch:
    case Error::unknown_member_id:
        context.trace("rejoins the share group", response.error);
        reset(State::active);
        break;
    default:
        context.trace("the heartbeat fails with a fatal error", response.error);
        fatal_error_ = response.error;
    }
}

// A partition is assigned once the metadata knows its topic ID.
void Membership::reconcile(Context const& context)
{
    if (!target_ || *target_ == assigned_)
        return;
    std::vector<TopicPartition> const previous = std::exchange(assigned_, {});
    for (TopicPartition const id : *target_) {
        if (std::binary_search(previous.begin(), previous.end(), id)) {
            assigned_.push_back(id);
        } else if (context.metadata.view().topic(id.topic) != nullptr) {
            assigned_.push_back(id);
            context.report(ShareConsumerEvent::Kind::assigned, {{}, id, no_offset, no_offset});
        } else {
            context.metadata.request_update();
        }
    }
}

}  // namespace odradek::kafka::share_client
