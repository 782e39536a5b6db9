// Voters that are added and removed while the quorum works (KIP-853).
#include <doctest/doctest.h>

#include "model/base/messages/quorum/add_raft_voter.h"
#include "model/base/messages/quorum/remove_raft_voter.h"
#include "tests/model/kafka/kraft/quorum_sweep.h"

namespace odradek::kafka::test {

using namespace sim::literals;

namespace {

QuorumWorld::Options dynamic(QuorumWorld::Options options)
{
    options.kraft_version = 1;
    return options;
}

ReplicaKey voter(QuorumWorld const& world, int i) { return world.node(i).raft.key(); }

// Retries the request until the leader accepts it.
template <class Request>
void change_voters(QuorumWorld& world, int i)
{
    for (int attempt = 0; attempt < 20; ++attempt) {
        int const leads = world.leader();
        if (leads < 0) {
            world.run_for(200_ms);
            continue;
        }
        Request request;
        request.voter = voter(world, i);
        if constexpr (requires { request.node; })
            request.node = NodeId{static_cast<std::uint16_t>(i)};
        int const by = leads == 0 ? world.size() - 1 : 0;
        world.ask(leads, request);
        if (world.within(3_s, [&] { return world.node(by).answer().has_value(); })) {
            auto const* response = get_if<typename Request::Response>(&*world.node(by).answer());
            if (response != nullptr &&
                (response->error == Error::none || response->error == Error::duplicate_voter ||
                 response->error == Error::voter_not_found))
                return;
        }
        world.run_for(300_ms);
    }
    FAIL("the voters were not changed");
}

}  // namespace

TEST_CASE("voters are added one by one, and then count")
{
    sweep({{1, 2}, {3, 2}}, 3, [](QuorumWorld::Options const& options) {
        Warm world(dynamic(options));
        for (int i = options.voters; i < world.size(); ++i) {
            world.until("it has caught up", [&] { return world.all_reached(Offset{10}); });
            change_voters<AddRaftVoterRequest>(world, i);
        }
        auto const voters =
            static_cast<std::size_t>(options.voters) + static_cast<std::size_t>(options.observers);
        world.until("all know all voters", [&] {
            for (int i = 0; i < world.size(); ++i)
                if (world.node(i).raft.voters().size() != voters)
                    return false;
            return true;
        });
        // A majority of the new voter set is necessary and sufficient.
        int const old = world.leader();
        world.lose_power(old);
        Offset const target = plus(world.highest(), 20);
        world.until("the others go on", [&] { return world.any_reached(target); });
        world.start(old);
        Offset const more = plus(world.highest(), 10);
        world.until("all go on", [&] { return world.all_reached(more); });
        world.check();
    });
}

TEST_CASE("a voter is removed; a leader that removes itself leads until that is committed")
{
    for (bool const leader : {false, true})
        sweep({{3, 0}, {5, 1}}, 3, [&](QuorumWorld::Options const& options) {
            Warm world(dynamic(options));
            int const old = world.leader();
            int const gone = leader ? old : (old + 1) % options.voters;
            change_voters<RemoveRaftVoterRequest>(world, gone);
            world.until("another leads, and without it", [&] {
                return world.leader() >= 0 && (!leader || world.leader() != old) &&
                       world.node(world.leader()).raft.voters().size() ==
                           static_cast<std::size_t>(options.voters - 1);
            });
            Offset const more = plus(world.highest(), 10);
            world.until("all go on, the removed one as observer",
                        [&] { return world.all_reached(more); });
            CHECK_FALSE(world.node(gone).raft.is_voter());
            world.check();
        });
}

TEST_CASE("voters are added and removed while nodes lose power")
{
    sweep({{3, 2}}, 4, [](QuorumWorld::Options options) {
        options.habits.snapshot_every = 30;
        Warm world(dynamic(options));
        for (int i = 3; i < 5; ++i) {
            int const down = (i + static_cast<int>(options.seed)) % 3;
            change_voters<AddRaftVoterRequest>(world, i);
            world.lose_power(down);
            world.run_for(1_s);
            world.start(down);
            world.run_for(3_s);
        }
        change_voters<RemoveRaftVoterRequest>(world, 0);
        world.run_for(2_s);
        change_voters<RemoveRaftVoterRequest>(world, 1);
        Offset const more = plus(world.highest(), 10);
        world.until("all go on with three voters", [&] {
            return world.all_reached(more) && world.leader() >= 0 &&
                   world.node(world.leader()).raft.voters().size() == 3;
        });
        world.check();
    });
}

TEST_CASE("a voter that loses its disk gets a new directory ID and is no longer a voter")
{
    sweep({{3, 0}}, 3, [](QuorumWorld::Options const& options) {
        Warm world(dynamic(options));
        int const lost = (world.leader() + 1) % 3;
        ReplicaKey const before = voter(world, lost);
        world.lose_power(lost);
        world.wipe(lost);
        world.start(lost);
        Offset const more = plus(world.highest(), 20);
        world.until("all go on", [&] { return world.all_reached(more); });
        CHECK(voter(world, lost).directory != before.directory);
        CHECK_FALSE(world.node(lost).raft.is_voter());
        world.check();
    });
}

}  // namespace odradek::kafka::test
