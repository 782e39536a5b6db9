// Tests the trace events of replicas. Each decision has a beginner explanation and names its
// subject.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "model/base/words/leader.h"
#include "model/base/words/log.h"
#include "model/base/words/matter.h"
#include "model/base/words/replica.h"
#include "model/cluster/process_names.h"

namespace odradek::tests::replica_words_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;

namespace {

using Brokers = std::vector<BrokerId>;

std::string const orders{"orders-0"};
Brokers const all{BrokerId{1}, BrokerId{2}, BrokerId{3}};
Brokers const lone{BrokerId{1}};

template <class Fact>
sim::Note trace_note(Fact const& fact)
{
    return words_of(fact, ProcessNames{});
}

}  // namespace

TEST_CASE("replicas' words: becoming leader has the epoch and the offsets")
{
    sim::Note const note = trace_note(words::Leads{.partition = orders,
                                                   .epoch = Epoch{4},
                                                   .log_end = Offset{12},
                                                   .high_watermark = Offset{10},
                                                   .replicas = all,
                                                   .in_sync = lone});
    CHECK(note.plain ==
          "orders-0: becomes leader in epoch 4; log end offset 12, high watermark 10");
    CHECK(note.decides == subject(Matter::Kind::leader, orders));
}

TEST_CASE("replicas' words: becoming follower names the new leader and any lost leadership")
{
    words::Follows is{.partition = orders,
                      .has_led = true,
                      .leader = BrokerId{2},
                      .epoch = Epoch{5},
                      .log_end = Offset{12},
                      .high_watermark = Offset{10}};
    CHECK(trace_note(is).plain ==
          "orders-0: is no longer the leader; follows broker-2 in epoch 5; log "
          "end offset 12, high watermark 10");
    CHECK(trace_note(is).decides == subject(Matter::Kind::role, orders));
    is.leader = no_broker;
    CHECK(trace_note(is).plain ==
          "orders-0: is no longer the leader; there is no leader in epoch 5, so "
          "writes fail; log end offset 12, high watermark 10");
    is.has_led = false;
    is.leader = BrokerId{2};
    CHECK(trace_note(is).plain ==
          "orders-0: follows broker-2 in epoch 5; log end offset 12, high watermark 10");
}

TEST_CASE("replicas' words: a truncation says from where to where, why, and what was committed")
{
    using Why = words::Truncates::Why;
    words::Truncates is{.partition = orders,
                        .from = Offset{12},
                        .to = Offset{9},
                        .why = Why::logs_part,
                        .high_watermark = Offset{10}};
    CHECK(trace_note(is).line ==
          "orders-0: truncates from 12 to 9: the log diverges from the leader's "
          "at that offset; the high watermark was 10");
    CHECK(trace_note(is).plain ==
          "orders-0: truncates its log from offset 12 to 9, where it diverges "
          "from the leader's log; its high watermark was 10");
    CHECK(trace_note(is).decides == subject(Matter::Kind::log, orders));
    // The behaviour before truncation by leader epoch.
    is.to = Offset{10};
    is.why = Why::leader_may_differ;
    CHECK(trace_note(is).plain ==
          "orders-0: truncates its log from offset 12 to 10, its high watermark, "
          "because the leader may have different records after it");
    is.to = Offset{40};
    is.why = Why::leader_starts;
    CHECK(trace_note(is).plain == "orders-0: discards its whole log, which ends at offset 12, and "
                                  "restarts at 40, where the leader's log starts");
}

TEST_CASE("replicas' words: a failed disk names the replicas that are gone with it")
{
    std::string const path{"data/a"};
    sim::Note const note =
        trace_note(words::DirectoryFailed{.path = path,
                                          .why = words::DirectoryFailed::Why::disk_error,
                                          .error = sim::DiskError::io_error,
                                          .partitions = {"orders-0", "orders-2"}});
    CHECK(note.plain == "data/a has failed (I/O error): until this broker restarts, it cannot read "
                        "or write its replicas of orders-0 and orders-2");
    // Filtering the trace by either partition finds the line.
    CHECK(note.about == std::vector{subject(Matter::Kind::partition, "orders-0"),
                                    subject(Matter::Kind::partition, "orders-2")});
}

TEST_CASE("replicas' words: commits and failed writes are explained")
{
    CHECK(trace_note(
              words::HighWatermarkMoves{
                  .partition = orders, .from = Offset{7}, .to = Offset{9}, .log_end = Offset{12}})
              .plain ==
          "orders-0: the records before offset 9 are committed: all in-sync replicas have them");
    CHECK(trace_note(words::ProduceOver{.partition = orders,
                                        .end = Offset{12},
                                        .error = Error::not_leader_or_follower,
                                        .high_watermark = Offset{9}})
              .plain == "orders-0: returns NOT_LEADER_OR_FOLLOWER for the write ending at offset "
                        "12; only records before offset 9 are committed");
    CHECK(trace_note(
              words::TooFewInSync{.partition = orders, .in_sync = lone, .min_insync_replicas = 2})
              .plain == "orders-0: rejects writes with acks=all: only broker-1 is in sync, and "
                        "min.insync.replicas is 2");
}

TEST_CASE("replicas' words: ISR shrinks and expansions name the broker and the reason")
{
    Brokers const left{BrokerId{1}, BrokerId{3}};
    CHECK(trace_note(words::FellBehind{.partition = orders,
                                       .broker = BrokerId{2},
                                       .caught_up_ago = 31_s,
                                       .lag_max = 30_s,
                                       .its_end = Offset{5},
                                       .log_end = Offset{12}})
              .plain == "orders-0: broker-2 is lagging: it has replicated up to offset 5 of 12 and "
                        "last caught up 31 s ago");
    CHECK(trace_note(words::ProposesIsr{.partition = orders, .from = all, .to = left}).plain ==
          "orders-0: asks the controller to shrink the ISR to broker-1 and broker-3");
    CHECK(
        trace_note(
            words::ProposesIsr{.partition = orders, .from = left, .to = all, .joins = BrokerId{2}})
            .plain == "orders-0: broker-2 has caught up; asks the controller to add it to the ISR");
}

}  // namespace odradek::tests::replica_words_test
