// What a cleaning of a log knows of transactions while it goes from batch to batch: records of an
// aborted one go at once, whatever their keys say; a marker stays as long as anything that it ends,
// and of an aborted one so does the entry of the index. Source: CleanedTransactionMetadata.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "model/base/record/record.h"
#include "model/kafka/log/txn_index.h"

namespace odradek::kafka {

class CleanedTransactions {
public:
    // Of the batches that come next; some may have been told before.
    void expect_aborted(std::vector<AbortedTxn> const& transactions);
    // The next batch is no marker. Is it of an aborted transaction?
    bool on_batch(RecordBatch const& batch);
    // The next batch is a marker.
    struct Ended {
        bool nothing_left{false};           // No batch of what it ends was met.
        std::optional<AbortedTxn> aborted;  // Of which something was: the entry stays.
    };
    Ended on_marker(RecordBatch const& batch);

private:
    void begin_aborted(Offset up_to);

    struct Aborted {
        AbortedTxn is;
        bool met{false};  // A batch of it was.
    };
    std::vector<AbortedTxn> ahead_;          // By first offset.
    std::map<ProducerId, Aborted> aborted_;  // Between its first offset and its marker.
    std::set<ProducerId> others_;            // Something of a transaction that was committed was.
};

}  // namespace odradek::kafka
