// Converts trace events into plain-language statements for the explanation of a failure.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "model/base/words/matter.h"
#include "sim/trace/note.h"

namespace odradek::kafka::explain {

// One statement of the explanation.
struct Saying {
    std::string words;                  // The plain-language text.
    std::vector<sim::Subject> about{};  // The subjects under which a user can query it.
    std::size_t heading{0};             // Length of the prefix of `words` that names the subject.
    sim::Gist gist{};                   // Unset unless the event is a decision.
};

// The text is empty if the event has no explanation for beginners.
Saying saying_of(sim::Note const& note);

// The subject under which a piece of state is queried: a partition, group, transactional ID,
// process (Matter::Kind::condition) or the metadata quorum.
sim::Subject owner_of(Matter const& matter);

}  // namespace odradek::kafka::explain
