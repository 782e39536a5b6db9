// What a log has when it is read back: nothing that was not written to it, and no hole. A disk may
// give back what had been cut away.
#pragma once

#include "model/check/replication/ledger.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class RecoveryLaws {
public:
    // Before the ledger sees the fact: it has the log as it was.
    void see(Fact const& fact, Ledger& ledger, Names const& names, Verdicts& verdicts) const;
};

}  // namespace odradek::kafka::check
