// Tests the routing of timers and channel events to the components of a process.
#include <doctest/doctest.h>

#include "model/base/network/channel_event.h"
#include "model/base/process/owners.h"

namespace odradek::tests::owners_test {

using namespace odradek;
using namespace odradek::kafka;

namespace {

Timer connections_of(Channel channel)
{
    return timer(TimerKind::network_client, static_cast<std::uint32_t>(channel));
}

}  // namespace

TEST_CASE("owners: a connection's timer is routed to the owner of its channel")
{
    for (Channel const channel : {Channel::quorum, Channel::lifecycle, Channel::alter_partition,
                                  Channel::txn_markers, Channel::producer}) {
        Timer const its = connections_of(channel);
        CHECK(owner_of(its) == owner_of(channel));
        REQUIRE(is_of_channel(its));
        CHECK(timer_of_channel(its).channel() == channel);
    }
    CHECK_FALSE(is_of_channel(timer(TimerKind::isr_check)));
}

TEST_CASE("owners: a role's timers and channels have the same owner")
{
    CHECK(owner_of(timer(TimerKind::broker_heartbeat)) == owner_of(Channel::lifecycle));
    CHECK(owner_of(timer(TimerKind::replica_fetch)) == owner_of(Channel::replica_fetcher));
    CHECK(owner_of(timer(TimerKind::transaction_markers)) == owner_of(Channel::txn_markers));
    CHECK(owner_of(timer(TimerKind::group_heartbeat)) == owner_of(Channel::group_coordinator));
}

}  // namespace odradek::tests::owners_test
