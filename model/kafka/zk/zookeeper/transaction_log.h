// A server's persistent state: all proposed transactions, snapshots of the tree, and its epochs.
// Transactions that arrive during a flush form the next group commit. Autopurge is off, so old
// files are kept. Source: FileTxnSnapLog, FileTxnLog, SyncRequestProcessor.
//
// Unlike ZooKeeper: a restarted server flushes the log before it counts the entries as stored.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/process/out.h"
#include "model/kafka/zk/zookeeper/data_tree.h"
#include "model/kafka/zk/zookeeper/snapshot.h"

namespace odradek::zookeeper {

using kafka::Env;
using kafka::Out;

class TransactionLog {
public:
    TransactionLog(std::string folder, int snap_count);

    // Rebuilds the tree from disk, up to `end`. Returns nullopt if the files are corrupt.
    std::optional<DataTree> load(Env const& env, Zxid end = newest);
    static constexpr Zxid newest = INT64_MAX;

    // Flushes after a restart, because the loaded data may have been only in the page cache.
    void flush_after_restart(Env const& env, Out& out);

    Zxid last() const { return last_; }
    Zxid durable() const { return durable_; }
    void append(TransactionRef transaction);
    // Writes the pending transactions unless a flush is in flight, and takes periodic snapshots.
    // Call it last in a handler, so that outgoing messages do not wait for the disk.
    void write(Env const& env, DataTree const& tree, Out& out);
    void write_now(Env const& env, Out& out);
    // Advances durable() to the end of the flushed group.
    void on_flushed();
    // Truncates the transactions after `end`, in memory and on disk.
    void truncate_after(Env const& env, Zxid end, Out& out);
    void write_snapshot(Env const& env, DataTree const& tree, Out& out);
    // Replaces the history with a snapshot from the leader.
    void reset_to_snapshot(Env const& env, DataTree const& tree, Out& out);

    // Returns the transactions after `from` if they are still in memory, and rounds `from` down to
    // a zxid of this log.
    std::optional<std::vector<TransactionRef>> transactions_after(Zxid& from) const;
    // The transactions in memory. Sets `before` to the zxid that precedes them.
    std::deque<TransactionRef> const& recent(Zxid& before) const
    {
        before = before_recent_;
        return recent_;
    }

    // -- Epochs
    std::int32_t accepted_epoch() const { return accepted_epoch_; }
    std::int32_t current_epoch() const { return current_epoch_; }
    void accept_epoch(Env const& env, std::int32_t epoch, Out& out);
    void begin_epoch(Env const& env, std::int32_t epoch, Out& out);

    static constexpr std::int32_t epoch_of(Zxid zxid)
    {
        return static_cast<std::int32_t>(zxid >> 32);
    }
    static constexpr Zxid first_of(std::int32_t epoch) { return Zxid{epoch} << 32; }

private:
    struct File {
        Zxid first;
        sim::FileId id;
    };
    std::vector<File> files(Env const& env, std::string_view kind) const;
    // Returns nullopt if the file is corrupt.
    std::optional<std::int32_t> read_epoch(Env const& env, std::string_view name) const;
    void draw_next_snapshot(Env const& env);

    std::string folder_;
    std::uint64_t snap_count_;
    std::optional<sim::FileId> file_;  // The current file; if unset, the next write creates one.
    std::vector<TransactionRef> unwritten_;  // Not written yet.
    std::deque<TransactionRef> recent_;
    Zxid before_recent_{0};
    Zxid last_{0};
    Zxid durable_{0};
    std::deque<Zxid> flushes_in_flight_;  // The last zxid of each flush in flight.
    std::uint64_t since_snapshot_{0};
    std::uint64_t next_snapshot_{0};
    std::int32_t accepted_epoch_{0};
    std::int32_t current_epoch_{0};
};

}  // namespace odradek::zookeeper
