// Derives transaction boundaries from the order in which a producer's requests enter the cluster.
//
// The checkers expect one transaction at a time per client. Each producer session therefore has its
// own client index, with the name of its program. A session begins with InitProducerId, and
// continues across the epoch bumps of transaction version 2.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/messages/transactions/end_txn.h"
#include "model/base/observations/transactions.h"
#include "model/serving/observer/logical_clients.h"

namespace odradek::kafka::serving {

using ProducerAndEpoch = std::pair<ProducerId, std::int16_t>;
// Unique within a run. 0 means that there is no transaction, or that its boundaries are ambiguous.
using TransactionSerial = std::uint64_t;

class TransactionObserver {
public:
    void on_initialized(ObserverContext const& context, LogicalClient const& sender,
                        std::string const& transactional_id, ProducerAndEpoch producer);
    // The producer sends records, partitions or offsets. Returns the client index for its records.
    std::uint32_t on_activity(ObserverContext const& context, LogicalClient& sender,
                              ProducerAndEpoch producer);
    void on_end_sent(ObserverContext const& context, ProducerAndEpoch producer, bool commit);
    // Returns the transaction that has ended.
    TransactionSerial on_end_response(ObserverContext const& context,
                                      kafka::EndTxnRequest const& request,
                                      kafka::EndTxnResponse const& response);
    void on_closed(ConnectionId connection) { pending_ends_.erase(connection); }

    TransactionSerial current(ProducerAndEpoch producer) const;
    // How often a producer continued before its EndTxn had succeeded.
    std::uint64_t ambiguous_boundaries() const { return ambiguous_boundaries_; }

private:
    enum class State : std::uint8_t { idle, open, ambiguous };
    struct Session {
        std::uint32_t client{0};
        std::string transactional_id;  // Empty if no InitProducerId response granted the epoch.
        State state{State::idle};
        TransactionSerial serial{0};
        std::uint64_t number{0};  // Its position among the transactions of its client.
        bool end_sent{false};
        bool commit_sent{false};
    };
    struct PendingEnd {
        ProducerAndEpoch producer;
        bool commit{false};
        TransactionSerial serial{0};
    };

    static Session make_session(ObserverContext const& context, LogicalClient const& sender,
                                std::string transactional_id);
    static void end(ObserverContext const& context, Session& session, TransactionOutcome outcome);
    bool is_granted(ProducerAndEpoch producer) const;
    void install(ObserverContext const& context, ProducerAndEpoch producer, Session session);

    std::map<ProducerAndEpoch, Session> sessions_;
    std::map<std::string, ProducerAndEpoch> holders_;  // By transactional ID.
    std::map<ConnectionId, std::vector<PendingEnd>> pending_ends_;
    TransactionSerial last_serial_{0};
    std::uint64_t ambiguous_boundaries_{0};
};

}  // namespace odradek::kafka::serving
