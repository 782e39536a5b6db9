// Who is fenced, and who is told so. A transaction coordinator that aborts a transaction by itself,
// for its timeout or because somebody begins anew, has fenced its producer: what it then answers to
// that one's end must say so, and so must a leader that has the marker; any other error looks like
// a mistake of the application. Nobody else is told such a thing. An epoch is taken each time that
// somebody is fenced, or a transaction ends. And a coordinator that was deposed writes no markers
// behind its successor's.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/base/observations/replicas.h"
#include "model/base/observations/transactions.h"
#include "model/check/by_partition.h"
#include "model/check/replication/ledger.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class FencingLaws {
public:
    void see(Fact const& fact, Names const& names, Verdicts& verdicts);

private:
    // A transactional id, and the client that has it.
    struct Held {
        std::uint32_t client{0};
        bool aborts{false};  // Its application has asked for that.
        // Its coordinator has aborted what it has not: when, and in which epoch of coordinators.
        std::optional<Moment> fenced;
        std::int32_t coordinator_epoch{0};
        bool given_away{false};  // Somebody has asked for it anew, or it was forgotten.
        bool fencing{false};     // Its coordinator is about to abort, and refuses it from there on.
    };
    // What a transactional id was written with last.
    struct LastEpoch {
        ProducerId producer_id;
        std::int16_t epoch{-1};
        std::int32_t coordinator_epoch{-1};
        std::uint64_t loads{0};  // Of its partition, by then.
        Moment at;
    };
    struct LastMarker {
        std::int32_t coordinator_epoch{0};
        Offset offset;
        std::int16_t producer_epoch{-1};
        Moment at;
    };
    void on_takeover(Fact const& fact, TransactionalProducerReady const& ready, Names const& names,
                     Verdicts& verdicts);
    void on_leader(BecameLeader const& leader);
    void on_state_records(RecordBatch const& batch);
    void on_change(Fact const& fact, TransactionStateChanged const& change, Verdicts& verdicts);
    void on_ended(Fact const& fact, TransactionEnded const& ended, Names const& names,
                  Verdicts& verdicts);
    void on_end_refused(Fact const& fact, EndRefused const& refused, Names const& names,
                        Verdicts& verdicts);
    void on_refused(Fact const& fact, BatchRefused const& refused, Names const& names,
                    Verdicts& verdicts);
    void on_marker(Fact const& fact, RecordsAppended const& appended, Names const& names,
                   Verdicts& verdicts);

    std::map<std::string, Held> held_;
    std::map<std::uint32_t, std::string> ids_;  // By client.
    std::map<ProducerId, std::uint32_t> producers_;
    // The producer id and epoch that the last InitProducerId request wrote, by transactional id.
    std::map<std::string, std::pair<ProducerId, std::int16_t>> initialized_;
    // Records of deposed coordinators. They take effect only if that broker is re-elected.
    std::vector<RecordsAppended> deposed_appends_;
    std::set<std::uint32_t> failed_;  // Clients with a fatal error since they last initialized.
    std::map<std::uint32_t, int> takeovers_;  // By client.
    std::set<std::string> aborting_;  // Since a coordinator has said so.
    std::map<std::pair<TopicPartition, ProducerId>, LastMarker> markers_;
    ByPartition<Epoch> leader_epochs_;
    std::map<std::string, LastEpoch> epochs_;
    std::map<std::int32_t, std::uint64_t> loads_;  // By partition of __transaction_state.
};

}  // namespace odradek::kafka::check
