// What somebody has said, for who asks why something went wrong.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "model/base/words/matter.h"
#include "sim/trace/note.h"

namespace odradek::kafka::explain {

struct Saying {
    std::string words;                  // Plain ones.
    std::vector<sim::Subject> about{};  // As in Question::about.
    std::size_t heading{0};             // So much of the words only names what they are about.
    sim::Gist gist{};                   // None: it is no decision.
};

// Empty words: to who does not know the system it says nothing.
Saying saying_of(sim::Note const& note);

// By what a piece of state is asked about: partitions, groups, transactional ids, processes
// (Matter::Kind::condition), the metadata quorum.
sim::Subject owner_of(Matter const& matter);

}  // namespace odradek::kafka::explain
