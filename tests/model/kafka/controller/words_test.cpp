// Tests the trace lines and beginner explanations for the controller's decisions.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "model/base/words/configuration.h"
#include "model/base/words/controller.h"
#include "model/base/words/matter.h"
#include "model/base/words/partition.h"
#include "model/cluster/process_names.h"

namespace odradek::tests::words_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;

namespace {

using Brokers = std::vector<BrokerId>;

// Three brokers with ids 1 to 3, and a controller whose node.id is 3000.
sim::Who const& node_names()
{
    static ProcessNames const names = [] {
        ProcessNames all;
        std::uint16_t node = 0;
        for (int const id : {3000, 1, 2, 3}) {
            all.add(id == 3000 ? std::string("controller-0") : fmt::format("broker-{}", id));
            all.add_server(BrokerId{id}, sim::NodeId{node++});
        }
        return all;
    }();
    return names;
}

template <class Fact>
sim::Note trace_note(Fact const& fact)
{
    return words_of(fact, node_names());
}

// orders-0 on three brokers, before and after something happens to it.
struct Orders {
    words::Partition partition{"orders", 0};
    Brokers replicas{BrokerId{1}, BrokerId{2}, BrokerId{3}};
    Brokers none{};

    words::Registered with(BrokerId leader, Brokers const& isr, int epoch) const
    {
        return {leader, Epoch{epoch}, PartitionEpoch{epoch}, replicas, isr, none};
    }
};

sim::Subject const orders_0 = subject(Matter::Kind::partition, "orders-0");

}  // namespace

TEST_CASE("controller's words: fencing names the broker, the reason and the registration")
{
    sim::Note const note =
        trace_note(words::SessionOver{.broker = BrokerId{2}, .silent = 9'125_ms, .session = 9_s});
    CHECK(note.line == "fences broker-2: no heartbeat for 9.125 s (session timeout 9 s)");
    CHECK(note.plain == "broker-2 is fenced: no heartbeat for 9.125 s (session timeout 9 s)");
    CHECK(note.decides == subject(Matter::Kind::registration, "broker-2"));
    // The broker is already fenced, so no observation follows.
    CHECK_FALSE(trace_note(words::SessionOver{.broker = BrokerId{2}, .was_fenced = true}).decides);
}

TEST_CASE("controller's words: a resignation lists any discarded records and requests")
{
    words::ControllerResigned resigned{Epoch{3}, Offset{18}, Offset{18}, 0};
    CHECK(trace_note(resigned).line == "no longer the controller of epoch 3");
    resigned.written = Offset{20};
    resigned.pending_requests = 1;
    CHECK(trace_note(resigned).line ==
          "no longer the controller of epoch 3: discards uncommitted records (offsets 18 to 20) "
          "and fails 1 request with NOT_CONTROLLER");
}

TEST_CASE("controller's words: a registration mentions a restart, and a rejection its reason")
{
    sim::Note const first =
        trace_note(words::BrokerAccepted{.broker = BrokerId{1}, .before = no_broker_epoch});
    CHECK(first.plain == "broker-1 registers; it is fenced until it has caught up");
    CHECK(first.decides == subject(Matter::Kind::registration, "broker-1"));
    CHECK(
        trace_note(words::BrokerAccepted{.broker = BrokerId{1}, .before = BrokerEpoch{7}}).plain ==
        "broker-1 registers after a restart: its last shutdown was unclean; fenced until it has "
        "caught up");
    sim::Note const refused = trace_note(words::OtherLifeInSession{
        .broker = BrokerId{1}, .epoch = BrokerEpoch{7}, .silent = 2_s, .session = 9_s});
    CHECK(refused.plain == "rejects the registration of broker-1: its previous incarnation sent a "
                           "heartbeat 2 s ago, within the session timeout of 9 s");
    CHECK_FALSE(refused.decides);
}

TEST_CASE("controller's words: an election names the new leader, the one before and who is in sync")
{
    Orders const orders;
    Brokers const all = orders.replicas;
    Brokers const left{BrokerId{2}, BrokerId{3}};
    words::Contest contest;
    contest.candidates = {{BrokerId{1}, words::Candidate::Because::fenced},
                          {BrokerId{2}, words::Candidate::Because::is_in_isr},
                          {BrokerId{3}, words::Candidate::Because::comes_later}};
    sim::Note const clean =
        trace_note(words::LeaderChosen{.partition = orders.partition,
                                       .before = orders.with(BrokerId{1}, all, 4),
                                       .after = orders.with(BrokerId{2}, left, 5),
                                       .contest = contest});
    CHECK(clean.line == "orders-0 clean election: broker-1 is fenced; broker-2 is in the ISR and "
                        "alive: chosen; broker-3 is later in the replica list; leader broker-1 -> "
                        "broker-2, leader epoch 5, partition epoch 5, ISR [2, 3]");
    CHECK(clean.plain == "broker-2 is elected leader of orders-0 in epoch 5, replacing broker-1; "
                         "ISR: broker-2 and broker-3");
    CHECK(clean.decides == orders_0);

    Brokers const lone{BrokerId{3}};
    CHECK(trace_note(words::LeaderChosen{.partition = orders.partition,
                                         .before = orders.with(no_broker, left, 6),
                                         .after = orders.with(BrokerId{3}, lone, 7),
                                         .contest = {},
                                         .is_unclean = true})
              .plain == "broker-3 is elected leader of orders-0, which had no leader, in epoch 7; "
                        "it was not in the ISR, so the election is unclean");
}

TEST_CASE("controller's words: a leaderless partition names the brokers that can lead it")
{
    Orders const orders;
    Brokers const last{BrokerId{2}};
    words::LeaderChosen lost{.partition = orders.partition,
                             .before = orders.with(BrokerId{2}, last, 4),
                             .after = orders.with(no_broker, last, 5),
                             .contest = {}};
    CHECK(trace_note(lost).plain ==
          "orders-0 no longer has a leader; only broker-2 can lead it again");
    CHECK(trace_note(lost).decides == orders_0);
    // An election without a candidate changes nothing.
    lost.before.leader = no_broker;
    sim::Note const still = trace_note(lost);
    CHECK(still.plain == "orders-0 still has no leader; only broker-2 can lead it again");
    CHECK_FALSE(still.decides);
    CHECK(still.about == std::vector{orders_0});
    // The remaining candidates are reported even if the leader and ISR are unchanged.
    Brokers const nobody{};
    CHECK(trace_note(words::InSyncChanged{orders.partition, orders.with(no_broker, nobody, 5),
                                          orders.with(no_broker, nobody, 5)})
              .plain == "no replica can lead orders-0 again without data loss");
}

TEST_CASE("controller's words: an ISR change names who left and who is back, or why it is refused")
{
    Orders const orders;
    Brokers const before{BrokerId{1}, BrokerId{2}};
    Brokers const after{BrokerId{1}, BrokerId{3}};
    sim::Note const accepted = trace_note(words::IsrAccepted{
        orders.partition, orders.with(BrokerId{1}, before, 4), orders.with(BrokerId{1}, after, 4)});
    CHECK(accepted.plain == "broker-2 is no longer in sync, broker-3 is in sync again for "
                            "orders-0; ISR: broker-1 and broker-3");
    CHECK(accepted.decides == orders_0);
    sim::Note const refused =
        trace_note(words::IsrRefused{orders.partition,
                                     BrokerId{1},
                                     after,
                                     {words::Objection::Because::fenced, BrokerId{3}},
                                     Error::ineligible_replica});
    CHECK(refused.line ==
          "rejects ISR [1, 3] for orders-0 from broker-1: broker-3 is fenced, INELIGIBLE_REPLICA");
    CHECK(refused.plain == "rejects the ISR change from broker-1 for orders-0: broker-3 is fenced");
    CHECK_FALSE(refused.decides);
}

TEST_CASE(
    "controller's words: a key that changes is named with its new value, or as not set any more")
{
    std::optional<std::string> value{"2"};
    words::ConfigDecided const is{
        .resource = "topic orders", .key = "min.insync.replicas", .value = value};
    CHECK(trace_note(is).line == "configuration of topic orders: min.insync.replicas is 2");
    CHECK(trace_note(is).plain == "min.insync.replicas of topic orders is set to 2");
    sim::Gist const set = trace_note(is).gist;
    value.reset();
    CHECK(trace_note(is).plain == "min.insync.replicas of topic orders reverts to its default");
    CHECK_FALSE(trace_note(is).gist == set);
}

TEST_CASE("controller's words: the gist ignores IDs, but distinguishes kinds of decisions")
{
    auto const gist = [](auto const& fact) { return sim::note_of(fact, node_names()).gist; };
    words::BrokerAcceptedAgain const keeps{BrokerId{1}, BrokerEpoch{7}, BrokerEpoch{7}};
    CHECK(gist(keeps) ==
          gist(words::BrokerAcceptedAgain{BrokerId{2}, BrokerEpoch{9}, BrokerEpoch{9}}));
    CHECK(gist(keeps) !=
          gist(words::BrokerAcceptedAgain{BrokerId{1}, BrokerEpoch{7}, BrokerEpoch{9}}));
    Orders const orders;
    Brokers const few{BrokerId{1}, BrokerId{2}};
    words::Registered const all = orders.with(BrokerId{1}, orders.replicas, 4);
    words::Registered const some = orders.with(BrokerId{1}, few, 4);
    CHECK(gist(words::IsrAccepted{orders.partition, all, some}) !=
          gist(words::IsrAccepted{orders.partition, some, all}));
}

}  // namespace odradek::tests::words_test
