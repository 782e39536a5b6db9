// Transactions, judged from inside: what is open in a log is known to a coordinator that will end
// it, a coordinator knows what its log says, a producer has one transaction open in a partition,
// and nobody reads past the first one.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "model/base/observations/replicas.h"
#include "model/base/observations/transactions.h"
#include "model/check/by_partition.h"
#include "model/check/replication/ledger.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class OpenTransactionLaws {
public:
    void see(Fact const& fact, Ledger& ledger, Names const& names, Verdicts& verdicts);
    void finish(ClusterEnd const& end, Ledger& ledger, Names const& names,
                Verdicts& verdicts) const;

private:
    struct Open {
        std::int16_t epoch{0};
        Moment at;
        Offset first;
    };

    void on_appended(Fact const& fact, RecordsAppended const& appended, Ledger& ledger,
                     Names const& names, Verdicts& verdicts);
    void tell_two_open(Fact const& fact, RecordsAppended const& appended, Open const& open,
                       Names const& names, Verdicts& verdicts) const;
    void on_leader(BecameLeader const& leader);
    void judge_open(ClusterEnd const& end, Ledger& ledger, Names const& names,
                    Verdicts& verdicts) const;
    void judge_coordinators(ClusterEnd const& end, Names const& names, Verdicts& verdicts) const;
    // The transaction of a disconnected external producer can time out just before the run ends.
    bool is_timing_out(TransactionEnd const& transaction, ClusterEnd const& end,
                       Names const& names) const;
    // Since when its coordinator has it as it is.
    void tell_state(TransactionEnd const& is, std::vector<Proof>& story) const;

    bool any_{false};                                             // An application has begun one.
    std::map<std::pair<TopicPartition, ProducerId>, Open> open_;  // In leaders' logs.
    ByPartition<std::optional<Epoch>> leader_epochs_;             // Of who leads now.
    std::map<std::string, std::pair<TransactionStateChanged, Moment>> states_;  // The last one.
};

}  // namespace odradek::kafka::check
