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
sim::Note said(Fact const& fact)
{
    return sim::note_of(fact, quorum());
}

}  // namespace

TEST_CASE("quorum's words: who is elected names those who voted for it")
{
    std::vector<BrokerId> const granting{first, third};
    sim::Note const note =
        said(words::QuorumLeaderChosen{first, Epoch{4}, granting, 3, Offset{120}});
    CHECK(note.line == "elected leader of epoch 4 with 2 of 3 votes; log end offset 120");
    CHECK(note.plain == "is elected leader of the metadata quorum in epoch 4 with 2 of 3 votes, "
                        "its own and that of controller-2; its log end offset is 120");
    std::vector<BrokerId> const alone{first};
    CHECK(said(words::QuorumLeaderChosen{first, Epoch{1}, alone, 1, Offset{0}}).plain ==
          "is elected leader of the metadata quorum in epoch 1 with its own vote; its log end "
          "offset is 0");
}

TEST_CASE("quorum's words: who resigns says why, and who lost its leader says whom")
{
    CHECK(said(words::QuorumLeaderResigns{Epoch{4}, "shutting down"}).plain ==
          "resigns as leader of the metadata quorum in epoch 4: shutting down");
    CHECK(said(words::LeaderOutOfSight{second, Epoch{4}}).plain ==
          "has received no response within the fetch timeout from controller-1, the metadata "
          "quorum leader in epoch 4");
    CHECK(said(words::LeaderOutOfSight{no_broker, Epoch{4}}).plain ==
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
    CHECK(said(vote).plain == "votes for controller-1 as leader of the metadata quorum in epoch 5");
    vote.reason = words::VoteAnswered::Why::log_is_behind;
    CHECK(said(vote).plain == "does not vote for controller-1 as leader of the metadata quorum in "
                              "epoch 5: the candidate's log ends at offset 80 in epoch 3, the "
                              "local log at offset 90 in epoch 4");
    vote.pre_vote = true;
    vote.reason = words::VoteAnswered::Why::follows;
    CHECK(said(vote).plain ==
          "would not vote for controller-1: this node already follows a leader");
}

TEST_CASE("quorum's words: decisions are alike whatever their numbers, and unlike if they differ")
{
    words::VoteAnswered const yes{.candidate = second, .epoch = Epoch{5}};
    words::VoteAnswered const yes_again{.candidate = third, .epoch = Epoch{6}};
    words::VoteAnswered const no{
        .candidate = second, .epoch = Epoch{5}, .reason = words::VoteAnswered::Why::leads};
    CHECK(said(yes).gist);
    CHECK(said(yes).gist == said(yes_again).gist);
    CHECK(said(yes).gist != said(no).gist);
    CHECK(said(yes).gist != said(words::LeaderOutOfSight{second, Epoch{5}}).gist);
}

TEST_CASE("quorum's words: all of them are about the quorum")
{
    sim::Subject const about = subject(Matter::Kind::quorum);
    for (sim::Note const& note :
         {said(words::MetadataLogCut{{Epoch{3}, Offset{80}}, Offset{90}, Offset{80}}),
          said(words::NotElected{Epoch{5}}), said(words::AppendsDropped{2}),
          said(words::LeaderStepsDown{first, Epoch{4}, 0_s})})
        CHECK(note.about == std::vector{about});
}

}  // namespace odradek::tests::quorum_words_test
