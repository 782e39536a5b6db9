// A node's state, for the words that tell of it.
#pragma once

#include "model/base/protocol/types.h"
#include "model/base/words/quorum.h"
#include "model/kafka/kraft/epoch_state.h"

namespace odradek::kafka {

words::QuorumRole role_of(EpochState const& state, Epoch epoch);

// What keeps a node in this state from voting for that candidate.
words::VoteAnswered::Why why_no_vote(EpochAndOffset candidate, EpochAndOffset own,
                                     EpochState const& state);

}  // namespace odradek::kafka
