// What a server has on its disk: every transaction that it was proposed, snapshots of the tree, and
// the epochs that it has promised. Transactions that come while a group is written are the next
// group. Nothing is ever deleted: autopurge is off. Source: FileTxnSnapLog, FileTxnLog,
// SyncRequestProcessor.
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

    // The tree after all that is on disk, or up to `end`. Nothing: it cannot be read.
    std::optional<DataTree> load(Env const& env, Zxid end = newest);
    static constexpr Zxid newest = INT64_MAX;

    // After a restart: what the page cache gave back is to be on disk, too.
    void secure(Env const& env, Out& out);

    Zxid last() const { return last_; }
    Zxid durable() const { return durable_; }
    void append(TransactionRef transaction);
    // Writes what has come, unless a group is under way; then it is the next. Now and then the
    // tree, too. The last that a handler wishes: nothing that is sent waits for it.
    void write(Env const& env, DataTree const& tree, Out& out);
    void write_now(Env const& env, Out& out);
    // A group is on disk: all up to there is.
    void on_flushed();
    // Everything behind `end` goes, on disk too.
    void cut(Env const& env, Zxid end, Out& out);
    void write_snapshot(Env const& env, DataTree const& tree, Out& out);
    // A leader has sent this instead of all that was there.
    void begin_with(Env const& env, DataTree const& tree, Out& out);

    // What follows `from`, if that is still in memory; `from` becomes the last one there that is
    // not later.
    std::optional<std::vector<TransactionRef>> after(Zxid& from) const;
    // The last ones; `before` is the zxid that they go on from.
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
    // Nothing: it is damaged.
    std::optional<std::int32_t> read_epoch(Env const& env, std::string_view name) const;
    void draw_next_snapshot(Env const& env);

    std::string folder_;
    std::uint64_t snap_count_;
    std::optional<sim::FileId> file_;    // The last one; nothing: the next append begins one.
    std::vector<TransactionRef> next_;   // Not written yet.
    std::deque<TransactionRef> recent_;  // The last ones.
    Zxid before_recent_{0};
    Zxid last_{0};
    Zxid durable_{0};
    std::deque<Zxid> groups_;  // That are being written: up to where.
    std::uint64_t since_snapshot_{0};
    std::uint64_t next_snapshot_{0};
    std::int32_t accepted_epoch_{0};
    std::int32_t current_epoch_{0};
};

}  // namespace odradek::zookeeper
