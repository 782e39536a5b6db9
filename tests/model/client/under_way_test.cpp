#include "model/client/under_way.h"

#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "model/base/messages/groups/find_coordinator.h"
#include "model/base/messages/groups/group_heartbeat.h"
#include "sim/random/chance.h"

namespace odradek::tests::under_way_test {

using namespace odradek;
using namespace odradek::kafka;

namespace {

struct Lookup {
    using Request = FindCoordinatorRequest;
    std::string group;
};
struct Beat {
    using Request = HeartbeatRequest;
    int number{0};
};
using Requests = UnderWay<Lookup, Beat>;

// A client with a connection to node 1.
struct Client {
    Client()
    {
        env.chance = &chance;
        network.make_ready(env, node, out);
        happens({ChannelEvent::Kind::connected, peer});
    }
    template <class Asked>
    std::int32_t ask(Asked asked)
    {
        requests.send(network, env, node, {}, std::move(asked), out);
        return out.wishes().back().correlation;
    }
    bool happens(ChannelEvent const& event)
    {
        return requests.on_event(network, env, event, out, *this);
    }
    bool answer(std::int32_t correlation, Message const& message)
    {
        return happens({ChannelEvent::Kind::response, peer, correlation, &message});
    }

    // -- Response handlers
    void answered(Lookup const& asked, FindCoordinatorResponse const& answer) const
    {
        told.push_back("found " + asked.group + " at " + std::to_string(answer.coordinator.value));
    }
    void answered(Beat const& asked, HeartbeatResponse const&) const
    {
        told.push_back("heard " + std::to_string(asked.number));
    }
    void lost(Lookup const& asked, Error) const { told.push_back("lost " + asked.group); }
    void lost(Beat const& asked, Error) const
    {
        told.push_back("lost " + std::to_string(asked.number));
    }
    void disconnected(NetworkClient::Lost const& gone) const
    {
        for (NetworkClient::Request const& request : gone.requests)
            requests.lose(request.cookie, gone.error(), *this);
    }

    NodeId node{1};
    Peer peer{node, static_cast<std::uint8_t>(Channel::client)};
    sim::Chance chance{1};
    Env env;
    Out out;
    NetworkClient network{{}};
    mutable Requests requests;
    mutable std::vector<std::string> told;
};

}  // namespace

TEST_CASE("a response handler gets its request's context, in any order of responses")
{
    Client client;
    std::int32_t const lookup = client.ask(Lookup{"billing"});
    std::int32_t const beat = client.ask(Beat{7});
    CHECK(client.answer(beat, HeartbeatResponse{}));
    CHECK(client.answer(lookup, FindCoordinatorResponse{Error::none, BrokerId{3}, NodeId{3}}));
    CHECK(client.told == std::vector<std::string>{"heard 7", "found billing at 3"});
}

TEST_CASE("a duplicate response is ignored")
{
    Client client;
    std::int32_t const beat = client.ask(Beat{1});
    CHECK(client.answer(beat, HeartbeatResponse{}));
    CHECK_FALSE(client.answer(beat, HeartbeatResponse{}));
    CHECK(client.told.size() == 1);
}

TEST_CASE("a disconnect fails each in-flight request once")
{
    Client client;
    std::int32_t const first = client.ask(Beat{1});
    client.ask(Lookup{"billing"});
    client.answer(first, HeartbeatResponse{});
    client.ask(Beat{2});
    CHECK(client.requests.any<Beat>([](Beat const& beat) { return beat.number == 2; }));
    client.happens({ChannelEvent::Kind::disconnected, client.peer});
    CHECK(client.told == std::vector<std::string>{"heard 1", "lost billing", "lost 2"});
    CHECK_FALSE(client.requests.any<Beat>([](Beat const&) { return true; }));
}

}  // namespace odradek::tests::under_way_test
