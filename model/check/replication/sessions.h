// Fetch sessions (KIP-227): what a broker means by a session is what its fetcher means, and what it
// leaves out of an answer a full fetch would not have told either.
#pragma once

#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class SessionLaws {
public:
    void see(Fact const& fact, Verdicts& verdicts) const;
    void finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts) const;
};

}  // namespace odradek::kafka::check
