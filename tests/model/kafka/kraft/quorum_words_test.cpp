// Tests the trace lines and explanations of the metadata quorum.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "model/base/words/matter.h"
#include "model/base/words/quorum.h"
#include "model/cluster/process_names.h"

namespace odradek::tests::quorum_words_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;

namespace {

// Three controllers, whose node.ids are 3000 to 3002.
sim::Who const& quorum()
{
    static ProcessNames const names = [] {
        ProcessNames all;
        for (std::uint16_t i = 0; i < 3; ++i) {
            all.add(fmt::format("controller-{}", i));
            all.add_server(BrokerId{3000 + i}, sim::NodeId{i});
        }
        return all;
    }();
    return names;
}

constexpr BrokerId first{3000};
constexpr BrokerId second{3001};
constexpr BrokerId third{3002};

template <class Fact>
sim::Note trace_note(Fact const& fact)
{
    return sim::note_of(fact, quorum());
}

}  // namespace

TEST_CASE("quorum's words: an election names the voters that granted their votes")
{
    std::vector<BrokerId> const granting{first, third};
    sim::Note const note =
        trace_note(words::QuorumLeaderChosen{first, Epoch{4}, granting, 3, Offset{120}});
    CHECK(note.line == "elected leader of epoch 4 with 2 of 3 votes; log end offset 120");
    CHECK(note.plain == "is elected leader of the metadata quorum in epoch 4 with 2 of 3 votes, "
                        "its own and that of controller-2; its log end offset is 120");
    std::vector<BrokerId> const alone{first};
    CHECK(trace_note(words::QuorumLeaderChosen{first, Epoch{1}, alone, 1, Offset{0}}).plain ==
          "is elected leader of the metadata quorum in epoch 1 with its own vote; its log end "
          "offset is 0");
}

TEST_CASE("quorum's words: a resignation has its reason, and a fetch timeout names the leader")
{
    CHECK(trace_note(words::QuorumLeaderResigns{Epoch{4}, "shutting down"}).plain ==
          "resigns as leader of the metadata quorum in epoch 4: shutting down");
    CHECK(trace_note(words::LeaderOutOfSight{second, Epoch{4}}).plain ==
          "has received no response within the fetch timeout from controller-1, the metadata "
          "quorum leader in epoch 4");
    CHECK(trace_note(words::LeaderOutOfSight{no_broker, Epoch{4}}).plain ==
          "has found no metadata quorum leader within the election timeout");
}

TEST_CASE("quorum's words: a vote that is refused comes with its reason")
{
    words::VoteAnswered vote{second,
                             Epoch{5},
                             false,
                             words::VoteAnswered::Why::granted,
                             {Epoch{3}, Offset{80}},
                             {Epoch{4}, Offset{90}}};
    CHECK(trace_note(vote).plain ==
          "votes for controller-1 as leader of the metadata quorum in epoch 5");
    vote.reason = words::VoteAnswered::Why::log_is_behind;
    CHECK(trace_note(vote).plain ==
          "does not vote for controller-1 as leader of the metadata quorum in "
          "epoch 5: the candidate's log ends at offset 80 in epoch 3, the "
          "local log at offset 90 in epoch 4");
    vote.pre_vote = true;
    vote.reason = words::VoteAnswered::Why::follows;
    CHECK(trace_note(vote).plain ==
          "would not vote for controller-1: this node already follows a leader");
}

TEST_CASE("quorum's words: the gist ignores numbers, but distinguishes kinds of decisions")
{
    words::VoteAnswered const yes{.candidate = second, .epoch = Epoch{5}};
    words::VoteAnswered const yes_again{.candidate = third, .epoch = Epoch{6}};
    words::VoteAnswered const no{
        .candidate = second, .epoch = Epoch{5}, .reason = words::VoteAnswered::Why::leads};
    CHECK(trace_note(yes).gist);
    CHECK(trace_note(yes).gist == trace_note(yes_again).gist);
    CHECK(trace_note(yes).gist != trace_note(no).gist);
    CHECK(trace_note(yes).gist != trace_note(words::LeaderOutOfSight{second, Epoch{5}}).gist);
}

TEST_CASE("quorum's words: all of them are about the quorum")
{
    sim::Subject const about = subject(Matter::Kind::quorum);
    for (sim::Note const& note :
         {trace_note(words::MetadataLogCut{{Epoch{3}, Offset{80}}, Offset{90}, Offset{80}}),
          trace_note(words::NotElected{Epoch{5}}), trace_note(words::AppendsDropped{2}),
          trace_note(words::LeaderStepsDown{first, Epoch{4}, 0_s})})
        CHECK(note.about == std::vector{about});
}

}  // namespace odradek::tests::quorum_words_test
