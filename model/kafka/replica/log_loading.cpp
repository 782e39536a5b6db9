#include "model/kafka/replica/log_loading.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "model/base/observations/replicas.h"
#include "model/base/words/log.h"

namespace odradek::kafka {

namespace {

// "orders-0" of "orders-0/leader-epoch-checkpoint"; empty when the file is not in a partition's
// directory.
std::string_view directory_in(std::string_view path)
{
    std::size_t const slash = path.rfind('/');
    if (slash == std::string_view::npos)
        return {};
    std::string_view const name = path.substr(0, slash);
    return topic_of_partition(name) == metadata_topic_name || name.contains('/') ? "" : name;
}

// The partition's offset in a checkpoint file, if it has an entry.
std::optional<Offset> checkpointed(Env const& env, sim::FileId file, TopicPartition partition)
{
    auto const* written = whole_file<OffsetCheckpoint>(env.read(file));
    if (written == nullptr)
        return std::nullopt;
    auto const at = std::lower_bound(
        written->entries.begin(), written->entries.end(), partition,
        [](auto const& entry, TopicPartition key) { return entry.partition < key; });
    return at != written->entries.end() && at->partition == partition ? std::optional(at->offset)
                                                                      : std::nullopt;
}

}  // namespace

void LogLoading::begin(Env const& env, LogDirs const& dirs, BrokerConfig const& config, Out& out)
{
    std::map<std::pair<std::uint32_t, std::string>, std::vector<sim::FileId>> found;
    std::size_t const files = env.disk->file_count();
    for (std::uint32_t i = 0; i < files; ++i) {
        sim::FileId const file{i};
        if (!env.disk->exists(file))
            continue;
        std::string_view const path = env.disk->path(file);
        auto const directory = dirs.of(path);
        if (!directory || !dirs[*directory].online)
            continue;
        std::string const& prefix = dirs[*directory].path;
        std::string_view const name =
            directory_in(path.substr(prefix.empty() ? 0 : prefix.size() + 1));
        if (!name.empty())
            found[{*directory, std::string(name)}].push_back(file);
    }
    unread_.assign(dirs.all().size(), {});
    reading_.assign(dirs.all().size(), 0);
    for (auto& [key, log_files] : found) {
        auto const& [directory, name] = key;
        if (name.ends_with("-delete")) {
            // The previous process stopped before it completed this deletion.
            for (sim::FileId const file : log_files)
                out.arm(timer(TimerKind::log_file_delete, file.value),
                        config.topic->file_delete_delay);
            continue;
        }
        LogDirectory const& dir = dirs[directory];
        auto const metadata = env.disk->find(dir.path_of(name) + "/partition.metadata");
        auto const* const contents =
            metadata ? whole_file<PartitionMetadataFile>(env.read(*metadata)) : nullptr;
        if (contents == nullptr)
            continue;  // The log's creation was interrupted.
        auto const offset_in = [&, partition = contents->partition](sim::FileId file) {
            return checkpointed(env, file, partition);
        };
        Log::Checkpoints const checkpoints{offset_in(dir.recovery_points).value_or(Offset{0}),
                                           offset_in(dir.log_starts).value_or(Offset{0}),
                                           offset_in(dir.high_watermarks).value_or(Offset{0}),
                                           offset_in(dir.cleaned)};
        for (sim::FileId const file : Log::to_recover(env, log_files, dir.last, checkpoints))
            unread_[directory].push_back(file);
        opening_.push_back(
            {directory, name, contents->partition, std::move(log_files), checkpoints});
    }
    for (std::uint32_t i = 0; i < unread_.size(); ++i) {
        // Files are taken from the back.
        std::reverse(unread_[i].begin(), unread_[i].end());
        start_reads(env, i, config, out);
    }
}

void LogLoading::start_reads(Env const& env, std::uint32_t directory, BrokerConfig const& config,
                             Out& out)
{
    while (!unread_[directory].empty() &&
           reading_[directory] < std::max(config.num_recovery_threads_per_data_dir, 1)) {
        sim::FileId const file = unread_[directory].back();
        unread_[directory].pop_back();
        ++reading_[directory];
        out.read(file, env.disk->size(file));
    }
}

void LogLoading::on_read(Env const& env, LogDirs const& dirs, BrokerConfig const& config,
                         sim::FileId file, Out& out)
{
    auto const directory = dirs.of(env.disk->path(file));
    if (!directory || *directory >= reading_.size() || reading_[*directory] == 0)
        return;
    --reading_[*directory];
    start_reads(env, *directory, config, out);
}

void LogLoading::abandon_reads(std::uint32_t directory)
{
    if (directory >= reading_.size())
        return;
    unread_[directory].clear();
    reading_[directory] = 0;
}

bool LogLoading::all_read() const
{
    return std::all_of(reading_.begin(), reading_.end(), [](std::int32_t n) { return n == 0; });
}

std::vector<LogLoading::Opening> LogLoading::take() { return std::exchange(opening_, {}); }

std::optional<Log> LogLoading::open(ReplicaContext const& at, LogDirectory const& directory,
                                    Opening const& opening, TopicConfig const& topic)
{
    std::string const& name = opening.name;
    std::string const path = directory.path_of(name);
    Log::Files files = Log::files_of(at.env, path);
    files.directory = opening.directory;
    if (Log::epochs_unreadable(at.env, files)) {
        at.out.note(words::LogFinding{words::LogFinding::What::epochs_malformed, name});
        return std::nullopt;
    }
    auto const shared = sim::share<PartitionName>(name);
    Log log(opening.partition, shared, path == name ? shared : sim::share<PartitionName>(path),
            files);
    log.follow(at.switches);
    Log::Recovery const recovery = log.load(at.env, opening.files, directory.last,
                                            opening.checkpoints, topic, at.switches, at.out);
    LogRecovered recovered{at.self,
                           opening.partition,
                           log.end(),
                           log.high_watermark(),
                           recovery.bytes_dropped,
                           {},
                           opening.checkpoints.recovery_point,
                           {}};
    recovered.log_start = log.start();
    for (EpochEntry const& entry : log.epochs().entries())
        recovered.epochs.push_back({entry.epoch, entry.start});
    log.for_each_batch([&](BatchRef const& batch) { recovered.batches.push_back(batch); });
    at.out.observe(std::move(recovered));
    if (at.out.listening())
        at.out.note(words::LogReadBack{
            .partition = name,
            .batches = log.batch_count(),
            .log_end = log.end(),
            .high_watermark = log.high_watermark(),
            .checkpointed = checkpointed(at.env, directory.high_watermarks, opening.partition),
            .clean_shutdown = directory.last == LastShutdown::clean,
            .recovered = static_cast<std::size_t>(recovery.segments_recovered),
            .segments = log.segments().size(),
            .recovery_point = opening.checkpoints.recovery_point});
    if (recovery.broken != words::TailDropped::Found::nothing)
        at.out.note(words::TailDropped{
            .partition = name, .found = recovery.broken, .bytes = recovery.bytes_dropped});
    return log;
}

}  // namespace odradek::kafka
