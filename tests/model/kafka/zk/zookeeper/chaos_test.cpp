// Tests that an ensemble keeps its invariants and all acknowledged writes under random faults.
#include <map>
#include <set>

#include <doctest/doctest.h>

#include "tests/model/kafka/zk/zookeeper/ensemble_world.h"

namespace odradek::tests::zookeeper_chaos_test {

using namespace odradek;
using namespace odradek::sim::literals;
using namespace odradek::zookeeper;
using namespace odradek::zookeeper::test;

namespace {

constexpr sim::Site chaos_site("tests.zookeeper.chaos");

class Chaos {
public:
    Chaos(std::uint64_t seed, int servers)
        : world({.servers = servers,
                 .clients = 3,
                 .seed = seed,
                 .session_timeout = 6_s,
                 .change = [](ServerConfig& config) { config.snap_count = 60; },
                 .flush = seed % 2 == 0 ? 30_ms : 2_ms}),
          servers_(servers)
    {
    }

    void run()
    {
        for (int step = 0; step < 60; ++step) {
            ask();
            random_fault();
            world.run_for(sim::Duration{static_cast<std::int64_t>(below(1500)) * 1'000'000});
            note_answers();
        }
        heal();
        world.until("somebody leads", [&] { return world.leader() != -1; }, 120_s);
        world.run_for(12_s);  // A leader that was replaced has noticed.
        // A server that was isolated for long has a long election backoff.
        world.until("all serve", [&] { return all_serve(); }, 120_s);
        for (int client = 0; client < 3; ++client)
            world.create(client, "/end" + std::to_string(client));
        world.run_for(5_s);
        note_answers();
        check();
    }

    EnsembleWorld world;

private:
    std::uint64_t below(std::uint64_t n) { return world.engine.chance().below(chaos_site, 0, n); }

    // Creates znodes, some ephemeral and some in multi requests, and tracks the persistent ones.
    void ask()
    {
        int const client = static_cast<int>(below(3));
        for (std::uint64_t i = below(12); i > 0; --i) {
            std::string const path = "/n" + std::to_string(++last_);
            std::vector<Operation> request{create_op(path, "x", below(8) == 0)};
            if (below(5) == 0)
                request.push_back(set_op(path, "y"));
            bool const is_kept = !request.front().ephemeral;
            std::uint32_t const ticket = world.send(client, std::move(request));
            if (is_kept)
                asked_[{client, ticket}] = path;
        }
    }

    void note_answers()
    {
        for (int client = 0; client < 3; ++client)
            for (Client::Event const& event : world.client(client).events) {
                auto const at = asked_.find({client, event.ticket});
                if (event.kind != Client::Event::Kind::response || at == asked_.end())
                    continue;
                if (event.response.code == Code::ok)
                    acknowledged_.insert(at->second);
                asked_.erase(at);
            }
    }

    void random_fault()
    {
        int const server = static_cast<int>(below(static_cast<std::uint64_t>(servers_)));
        NodeId const node = world.server_node(server);
        switch (below(10)) {
        case 0:
            if (world.engine.running(node))
                world.engine.crash(node);
            break;
        case 1:
            if (world.engine.running(node))
                world.lose_power(server, static_cast<sim::PowerLoss>(below(4)));
            break;
        case 2:
            cut(server);
            break;
        case 3:
            heal_links();
            break;
        case 4:
            if (world.engine.state(node) == sim::ProcessState::running) {
                world.engine.pause(node);
                paused_.insert(server);
            }
            break;
        case 5:
            resume();
            break;
        case 6:
            // All servers lose power while busy, so only flushed data survives.
            world.run_for(sim::Duration{static_cast<std::int64_t>(below(60)) * 1'000'000});
            for (int i = 0; i < servers_; ++i)
                if (world.engine.running(world.server_node(i)))
                    world.lose_power(i, sim::PowerLoss::lose_unsynced);
            break;
        default:
            for (int i = 0; i < servers_; ++i)
                if (!world.engine.running(world.server_node(i)))
                    world.engine.start(world.server_node(i));
        }
    }

    void cut(int server)
    {
        int const other = static_cast<int>(below(static_cast<std::uint64_t>(servers_) + 3));
        if (other == server)
            return;
        auto const a = world.engine.host_of(world.server_node(server));
        auto const b = world.engine.host_of(world.server_node(other));
        world.engine.network().block(a, b);
        cuts_.emplace_back(a, b);
    }
    void heal_links()
    {
        for (auto const& [a, b] : cuts_)
            world.engine.network().unblock(a, b);
        cuts_.clear();
    }
    void resume()
    {
        for (int const server : paused_)
            if (world.engine.state(world.server_node(server)) == sim::ProcessState::paused)
                world.engine.resume(world.server_node(server));
        paused_.clear();
    }
    void heal()
    {
        heal_links();
        resume();
        for (int i = 0; i < servers_; ++i)
            if (!world.engine.running(world.server_node(i)))
                world.engine.start(world.server_node(i));
    }

    bool all_serve() const
    {
        for (int i = 0; i < servers_; ++i)
            if (!world.server(i).serves())
                return false;
        return true;
    }

    void check()
    {
        CHECK(world.broken() == "");
        DataTree const& tree = world.server(world.leader()).tree();
        for (std::string const& path : acknowledged_)
            CHECK_MESSAGE(tree.find(path) != nullptr, path);
        for (int i = 0; i < servers_; ++i) {
            CHECK(world.server(i).serves());
            CHECK(world.server(i).tree().last() == tree.last());
            CHECK(bytes_of(world.server(i).tree()) == bytes_of(tree));
        }
        for (auto const& [session, its] : tree.sessions())
            for (std::string const& path : its.ephemerals)
                CHECK(tree.find(path)->stat.owner == session);
    }
    static std::string bytes_of(DataTree const& tree)
    {
        std::string bytes;
        Snapshot(tree).write_to(bytes);
        return bytes;
    }

    int servers_;
    int last_{0};
    std::map<std::pair<int, std::uint32_t>, std::string> asked_;
    std::set<std::string> acknowledged_;
    std::vector<std::pair<sim::HostId, sim::HostId>> cuts_;
    std::set<int> paused_;
};

}  // namespace

TEST_CASE("ensemble: random faults violate no invariant and lose no acknowledged write")
{
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
        CAPTURE(seed);
        Chaos chaos(seed, seed % 4 == 0 ? 5 : seed % 7 == 0 ? 1 : 3);
        chaos.run();
    }
}

}  // namespace odradek::tests::zookeeper_chaos_test
