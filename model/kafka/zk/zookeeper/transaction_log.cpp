#include "model/kafka/zk/zookeeper/transaction_log.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include <fmt/format.h>

#include "model/base/messages/zk/jute.h"

namespace odradek::zookeeper {

namespace {

constexpr sim::Site snapshot_site("zookeeper.snapshot");
constexpr std::size_t max_recent_transactions = 500;  // zookeeper.commitLogCount

// The header of a transaction log file.
class LogHeader final : public sim::Blob {
public:
    std::uint64_t size() const override { return 16; }
    void write_to(std::string& bytes) const override
    {
        JuteText jute(bytes);
        bytes += "ZKLG";
        jute.number(std::int32_t{2});
        jute.number(std::int64_t{0});
    }
};

class EpochFile final : public sim::Blob {
public:
    explicit EpochFile(std::int32_t value) : epoch(value) {}
    std::int32_t epoch;
    std::uint64_t size() const override { return std::to_string(epoch).size(); }
    void write_to(std::string& bytes) const override { bytes += std::to_string(epoch); }
};

}  // namespace

TransactionLog::TransactionLog(std::string folder, int snap_count)
    : folder_(std::move(folder)), snap_count_(static_cast<std::uint64_t>(snap_count))
{
}

std::vector<TransactionLog::File> TransactionLog::files(Env const& env, std::string_view kind) const
{
    std::string const prefix = folder_ + std::string(kind) + ".";
    std::vector<File> files;
    for (std::uint32_t number = 0; number < env.disk->file_count(); ++number) {
        sim::FileId const id{number};
        if (!env.disk->exists(id) || !env.disk->path(id).starts_with(prefix))
            continue;
        std::string_view const digits = std::string_view(env.disk->path(id)).substr(prefix.size());
        Zxid first = 0;
        if (std::from_chars(digits.data(), digits.data() + digits.size(), first, 16).ec ==
            std::errc{})
            files.push_back({first, id});
    }
    std::sort(files.begin(), files.end(),
              [](File const& a, File const& b) { return a.first < b.first; });
    return files;
}

std::optional<std::int32_t> TransactionLog::read_epoch(Env const& env, std::string_view name) const
{
    auto const file = env.disk->find(folder_ + std::string(name));
    if (!file || env.read(*file).empty())
        return 0;
    if (env.read(*file).back().torn())
        return std::nullopt;
    return static_cast<EpochFile const&>(*env.read(*file).back().blob).epoch;
}

std::optional<DataTree> TransactionLog::load(Env const& env, Zxid end)
{
    DataTree tree;
    for (File const& file : files(env, "snapshot")) {
        sim::LongList<sim::Extent> const& extents = env.read(file.id);
        if (file.first <= end && !extents.empty() && !extents.back().torn())
            tree = static_cast<Snapshot const&>(*extents.back().blob).tree();
    }
    recent_.clear();
    before_recent_ = tree.last();
    since_snapshot_ = 0;
    std::vector<WatcherEvent> ignored_events;
    for (File const& file : files(env, "log"))
        for (sim::Extent const& extent : env.read(file.id)) {
            // A checksum error is fatal, but a torn write only ends the file.
            if (extent.blob->damage() == sim::Damage::rot)
                return std::nullopt;
            if (extent.torn())
                break;
            TransactionRef transaction(dynamic_cast<Transaction const*>(extent.blob.get()));
            if (!transaction || (*transaction)->zxid <= tree.last() || (*transaction)->zxid > end)
                continue;
            tree.apply(*transaction, ignored_events, nullptr);
            ignored_events.clear();
            recent_.push_back(std::move(transaction));
            ++since_snapshot_;
            if (recent_.size() > max_recent_transactions) {
                before_recent_ = (*recent_.front())->zxid;
                recent_.pop_front();
            }
        }
    last_ = durable_ = tree.last();
    file_.reset();
    unwritten_.clear();
    auto const accepted = read_epoch(env, "acceptedEpoch");
    auto const current = read_epoch(env, "currentEpoch");
    if (!accepted || !current)
        return std::nullopt;
    accepted_epoch_ = *accepted;
    current_epoch_ = *current;
    draw_next_snapshot(env);
    return tree;
}

// The threshold is random, so that the servers do not all take snapshots at the same time.
void TransactionLog::draw_next_snapshot(Env const& env)
{
    next_snapshot_ = snap_count_ / 2 + env.below(snapshot_site, snap_count_ / 2 + 1);
}

void TransactionLog::append(TransactionRef transaction)
{
    last_ = (*transaction)->zxid;
    ++since_snapshot_;
    recent_.push_back(transaction);
    if (recent_.size() > max_recent_transactions) {
        before_recent_ = (*recent_.front())->zxid;
        recent_.pop_front();
    }
    unwritten_.push_back(std::move(transaction));
}

void TransactionLog::write(Env const& env, DataTree const& tree, Out& out)
{
    if (since_snapshot_ >= next_snapshot_ && since_snapshot_ != 0)
        write_snapshot(env, tree, out);
    if (flushes_in_flight_.empty())
        write_now(env, out);
}

void TransactionLog::write_now(Env const& env, Out& out)
{
    if (unwritten_.empty())
        return;
    if (!file_) {
        file_ = env.open(fmt::format("{}log.{:x}", folder_, (*unwritten_.front())->zxid));
        out.create(*file_);
        if (env.disk->size(*file_) != 0)
            out.truncate(*file_, 0);  // Its first transaction was torn.
        out.append(*file_, sim::share<LogHeader>());
    }
    for (TransactionRef& transaction : unwritten_)
        out.append(*file_, std::move(transaction));
    unwritten_.clear();
    flushes_in_flight_.push_back(last_);
    out.flush(*file_, true);
}

void TransactionLog::on_flushed()
{
    durable_ = std::max(durable_, flushes_in_flight_.front());
    flushes_in_flight_.pop_front();
}

void TransactionLog::flush_after_restart(Env const& env, Out& out)
{
    std::vector<File> const logs = files(env, "log");
    if (logs.empty())
        return;
    durable_ = 0;
    flushes_in_flight_.push_back(last_);
    out.flush(logs.back().id, true);
}

void TransactionLog::truncate_after(Env const& env, Zxid end, Out& out)
{
    for (std::string_view const kind : {"log", "snapshot"})
        for (File const& file : files(env, kind)) {
            if (file.first > end) {
                out.remove(file.id);
                continue;
            }
            sim::LongList<sim::Extent> const& extents = env.read(file.id);
            std::size_t kept = 0;
            for (; kept < extents.size() && !extents[kept].torn(); ++kept) {
                auto const* const transaction =
                    dynamic_cast<Transaction const*>(extents[kept].blob.get());
                if (transaction != nullptr && (*transaction)->zxid > end)
                    break;
            }
            if (kept != extents.size())
                out.truncate(file.id, kept);
        }
    file_.reset();
    for (Zxid& group : flushes_in_flight_)
        group = std::min(group, end);
}

void TransactionLog::reset_to_snapshot(Env const& env, DataTree const& tree, Out& out)
{
    truncate_after(env, tree.last(), out);
    write_snapshot(env, tree, out);
    recent_.clear();
    unwritten_.clear();
    before_recent_ = last_ = durable_ = tree.last();
}

void TransactionLog::write_snapshot(Env const& env, DataTree const& tree, Out& out)
{
    sim::FileId const file = env.open(fmt::format("{}snapshot.{:x}", folder_, tree.last()));
    out.replace(file, sim::share<Snapshot>(tree));
    file_.reset();
    since_snapshot_ = 0;
    draw_next_snapshot(env);
}

std::optional<std::vector<TransactionRef>> TransactionLog::transactions_after(Zxid& from) const
{
    if (from < before_recent_)
        return std::nullopt;
    auto const at = std::upper_bound(
        recent_.begin(), recent_.end(), from,
        [](Zxid zxid, TransactionRef const& transaction) { return zxid < (*transaction)->zxid; });
    from = at == recent_.begin() ? before_recent_ : (**std::prev(at))->zxid;
    return std::vector<TransactionRef>(at, recent_.end());
}

void TransactionLog::accept_epoch(Env const& env, std::int32_t epoch, Out& out)
{
    accepted_epoch_ = epoch;
    out.replace(env.open(folder_ + "acceptedEpoch"), sim::share<EpochFile>(epoch));
}

void TransactionLog::begin_epoch(Env const& env, std::int32_t epoch, Out& out)
{
    current_epoch_ = epoch;
    out.replace(env.open(folder_ + "currentEpoch"), sim::share<EpochFile>(epoch));
}

}  // namespace odradek::zookeeper
