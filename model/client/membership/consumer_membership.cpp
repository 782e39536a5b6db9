#include "model/client/membership/consumer_membership.h"

#include <utility>

#include "model/client/consumer/partition_sets.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

// MemberState.previousValidStates
bool may_follow(MembershipState from, MembershipState to)
{
    using S = MembershipState;
    auto const one_of = [from](std::initializer_list<S> states) {
        for (S const state : states)
            if (state == from)
                return true;
        return false;
    };
    switch (to) {
    case S::stable:
        return one_of({S::joining, S::acknowledging, S::reconciling});
    case S::reconciling:
        return one_of({S::stable, S::joining, S::acknowledging, S::reconciling});
    case S::acknowledging:
        return from == S::reconciling;
    case S::fatal:
        return !one_of({S::fenced, S::stale, S::fatal});
    case S::fenced:
        return !one_of({S::fenced, S::stale, S::fatal, S::unsubscribed});
    case S::joining:
        return one_of({S::fenced, S::unsubscribed, S::stale});
    case S::prepare_leaving:
        return one_of({S::joining, S::stable, S::reconciling, S::acknowledging, S::unsubscribed});
    case S::leaving:
        return from == S::prepare_leaving;
    case S::unsubscribed:
        return one_of({S::prepare_leaving, S::leaving, S::fenced});
    case S::stale:
        return from == S::leaving;
    }
    return false;
}

}  // namespace

void ConsumerMembership::go(State to)
{
    if (to == state_)
        return;
    ENSURE(may_follow(state_, to), "a member's state transition is valid in Kafka");
    state_ = to;
    transitions_.push_back(to);
}

bool ConsumerMembership::silent() const
{
    return is(State::unsubscribed) || is(State::fatal) || is(State::stale) || is(State::fenced);
}

bool ConsumerMembership::speaks_now() const
{
    return is(State::acknowledging) || is(State::leaving) || is(State::joining);
}

void ConsumerMembership::join()
{
    if (is(State::fatal))
        return;
    epoch_ = join_group_epoch;
    stale_ = false;
    go(State::joining);
    target_ = {};
}

ConsumerGroupHeartbeatRequest ConsumerMembership::heartbeat(Wish const& wish)
{
    ConsumerGroupHeartbeatRequest request;
    request.group = wish.group;
    request.member_id = member_id_;
    request.member_epoch = epoch_;
    request.instance_id = wish.instance_id;
    request.client_id = wish.client_id;
    bool const all = is(State::joining);
    MembershipWish news;
    bool has_news = all;
    auto const say = [&](auto& field, auto& said, auto const& wanted) {
        if (!all && said == wanted)
            return;
        field = said = wanted;
        has_news = true;
    };
    say(news.rebalance_timeout, said_.rebalance_timeout, wish.rebalance_timeout);
    say(news.topics, said_.topics, wish.topics);
    if (!wish.topic_regex.empty() || !said_.topic_regex.empty())
        say(news.topic_regex, said_.topic_regex, wish.topic_regex);
    if (!wish.assignor.empty())
        say(news.assignor, said_.assignor, wish.assignor);
    if (has_news) {
        news.rack = wish.rack;
        request.wish = sim::share<MembershipWish>(std::move(news));
    }
    auto const say_has = [&](Assignment const& has) {
        if (!all && said_.has == has)
            return;
        request.owned = has.partitions;
        said_.has = has;
    };
    if (all || wish.takes.empty())
        say_has(current_);
    else
        say_has({current_.number, united(current_.partitions, wish.takes)});
    // What ends with a heartbeat ends when it is sent, whatever comes of it.
    if (is(State::acknowledging))
        go(reconciled() ? State::stable : State::reconciling);
    else if (is(State::leaving))
        go(stale_ ? State::stale : State::unsubscribed);
    return request;
}

bool ConsumerMembership::on_answer(ConsumerGroupHeartbeatResponse const& response)
{
    if (silent() || is(State::leaving))
        return false;
    epoch_ = response.member_epoch;
    if (!response.assignment || is(State::prepare_leaving))
        return false;
    if (target_.number < 0 || target_.partitions != *response.assignment)
        target_ = {target_.number + 1, *response.assignment};
    if (!reconciled())
        go(State::reconciling);
    else if (is(State::reconciling) || is(State::joining))
        go(State::stable);
    return !reconciled();
}

void ConsumerMembership::acknowledge(std::vector<TopicPartition> partitions)
{
    current_ = {target_.number, std::move(partitions)};
    go(State::acknowledging);
}

void ConsumerMembership::fence()
{
    go(State::fenced);
    epoch_ = join_group_epoch;
}

void ConsumerMembership::fail() { go(State::fatal); }

void ConsumerMembership::begin_leaving() { go(State::prepare_leaving); }

void ConsumerMembership::leave(bool is_static, bool stale)
{
    stale_ = stale;
    epoch_ = is_static ? leave_group_static_epoch : leave_group_epoch;
    current_ = {};
    go(State::leaving);
}

void ConsumerMembership::forget_assignment()
{
    current_ = {};
    target_ = {};
}

}  // namespace odradek::kafka
