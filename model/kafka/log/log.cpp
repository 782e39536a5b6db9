#include "model/kafka/log/log.h"

#include <algorithm>
#include <string>
#include <utility>

#include "model/base/record/stored_records.h"
#include "model/base/switches/rules/changes.h"
#include "model/base/switches/rules/storage.h"
#include "model/base/words/log.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

constexpr sim::Site segment_jitter("log.segment-jitter");

// LogValidator.validateTimestamp: a record may be only so far from the leader's clock.
bool is_in_time(RecordBatch const& batch, TopicConfig const& topic, Instant wall)
{
    if (topic.message_timestamp_type == TimestampType::log_append_time)
        return true;
    if (to_millis(batch.max_timestamp) - to_millis(wall) > topic.message_timestamp_after_max.ms())
        return false;
    if (topic.message_timestamp_before_max == Duration::forever())
        return true;
    std::int64_t first = to_millis(batch.base_timestamp);
    if (batch.times)
        for (TimeRun const& run : batch.times->runs)
            first = std::min(first, run.ms);
    return to_millis(wall) - first <= topic.message_timestamp_before_max.ms();
}

Error check_appended_records(RecordBatch const& batch, TopicConfig const& topic, Instant wall)
{
    if (batch.external())
        return record_rules(topic, wall).check(batch);
    if (!is_in_time(batch, topic, wall))
        return Error::invalid_timestamp;
    // Dead letters, the only records from a broker that have headers, may lack a key.
    if (topic.cleanup_policy.compacts && batch.contents && !batch.contents->headers(0).empty())
        for (std::int32_t place = 0; place < batch.record_count; ++place)
            if (!batch.contents->key(place))
                return Error::invalid_record;
    // LogValidator: compaction needs a key. Only samples mix records with and without one.
    if (topic.cleanup_policy.compacts && batch.synthetic()) {
        bool const may_mix = batch.shape && batch.shape->has_mixed_keys();
        for (std::int32_t place = 0; place < batch.record_count && (may_mix || place == 0); ++place)
            if (!batch.key(place))
                return Error::invalid_record;
    }
    return Error::none;
}

// The end of the stored records from `from` on that fit in `room` bytes.
Offset end_of_stored_slice(RecordBatch const& batch, Offset from, std::uint64_t room,
                           bool at_least_one)
{
    std::uint64_t const records =
        std::max<std::uint64_t>(room / stored_record_bytes(batch), at_least_one ? 1 : 0);
    auto const left = static_cast<std::uint64_t>(batch.end_offset() - from);
    return from + static_cast<std::int64_t>(std::min(records, left));
}

}  // namespace

RecordRules record_rules(TopicConfig const& topic, Instant wall)
{
    auto const ms = [](Duration limit) {
        return limit == Duration::forever() ? INT64_MAX : limit.ms();
    };
    return {topic.cleanup_policy.compacts, topic.message_timestamp_type, to_millis(wall),
            ms(topic.message_timestamp_before_max), ms(topic.message_timestamp_after_max)};
}

static std::string path_in(std::string_view directory, std::string_view name)
{
    std::string path;
    path.reserve(directory.size() + 1 + name.size());
    path.append(directory).append(1, '/').append(name);
    return path;
}

Log::Files Log::files_of(Env const& env, std::string_view path)
{
    Files files;
    files.epochs = env.open(path_in(path, "leader-epoch-checkpoint"));
    files.metadata = env.open(path_in(path, "partition.metadata"));
    return files;
}

Log::Log(TopicPartition partition, sim::Ref<PartitionName> name, sim::Ref<PartitionName> path,
         Files files)
    : partition_(partition), name_(std::move(name)), path_(std::move(path)), files_(files)
{
}

void Log::begin(Env const& env, TopicConfig const& topic, Out& out)
{
    add_segment(env, Offset{0}, topic, out);
    // What a replica that was never completely made has left.
    if (env.disk->size(active().file()) != 0)
        out.truncate(active().file(), 0);
    if (env.disk->size(files_.epochs) != 0)
        write_epochs(out);
    flushes_.set_last(env.now);
}

void Log::follow(ProtocolSwitches const& switches)
{
    rules_.epochs_fsynced = switches[rule::leader_epochs_fsynced];
    rules_.producers_outlive_records = switches[rule::producers_outlive_records];
    rules_.high_watermark_follows_roll = switches[rule::high_watermark_follows_roll];
    rules_.high_watermark_follows_full_cut = switches[rule::high_watermark_follows_full_cut];
    rules_.index_files_fsynced = switches[rule::index_files_fsynced];
    producers_.set_rules(ProducerRules(switches));
}

void Log::restart_as(TopicPartition partition, Env const& env, TopicConfig const& topic, Out& out)
{
    partition_ = partition;
    cleaned_to_.reset();
    highest_remote_offset_ = no_offset;
    truncate_fully_and_start_at(env, Offset{0}, topic, out);
}

// segment.jitter.ms is drawn anew for each segment, so that not all logs roll at once.
void Log::add_segment(Env const& env, Offset base, TopicConfig const& topic, Out& out)
{
    Duration jitter{};
    std::int64_t const most = std::min(topic.segment_jitter, topic.segment).ns / 1'000'000;
    if (most > 0)
        jitter =
            Duration{1'000'000} *
            static_cast<std::int64_t>(env.below(segment_jitter, static_cast<std::uint64_t>(most)));
    segments_.emplace_back(env, path_, base, jitter);
    segments_.back().make_indexes(env, out);
}

bool Log::owns(sim::FileId file) const
{
    return flushes_.any_of(file) ||
           std::any_of(segments_.rbegin(), segments_.rend(),
                       [file](LogSegment const& segment) { return segment.file() == file; });
}

// LocalLog.logDirNameWithSuffixCappedLength: shortens the topic's part of a directory name that
// would be too long for a file system. The partition and topic ID at its end keep the name unique.
static std::string with_capped_name(std::string path)
{
    constexpr std::size_t max_name = 255;
    constexpr std::size_t kept_end = 80;
    std::size_t const begin = path.rfind('/') + 1;
    if (std::size_t const length = path.size() - begin; length > max_name)
        path.erase(begin + max_name - kept_end, length - max_name);
    return path;
}

void Log::mark_deleted(Env const& env, Duration delay, Out& out) const
{
    std::string const directory =
        with_capped_name(path_->text + "." + std::to_string(partition_.topic.value) + "-delete");
    auto const mark = [&](sim::FileId file) {
        std::string const& path = env.disk->path(file);
        std::string const marked = directory + path.substr(path_->text.size());
        if (auto const older = env.disk->find(marked))
            out.remove(*older);
        out.rename(file, marked);
        out.arm(timer(TimerKind::log_file_delete, file.value), delay);
    };
    mark(files_.epochs);
    mark(files_.metadata);
    auto const mark_segment = [&](LogSegment const& segment) {
        mark(segment.file());
        if (auto const index = segment.offset_index().file())
            mark(*index);
        if (auto const index = segment.time_index().file())
            mark(*index);
        if (auto const index = segment.txn_index().file())
            mark(*index);
    };
    std::for_each(segments_.begin(), segments_.end(), mark_segment);
    if (swap_)
        std::for_each(swap_->old.begin(), swap_->old.end(), mark_segment);
    for (Offset const at : snapshots_)
        if (auto const file = env.disk->find(LogSegment::path(*path_, at, ".snapshot")))
            mark(*file);
}

void Log::take_over(Log const& current, sim::Ref<PartitionName> path)
{
    path_ = std::move(path);
    for (LogSegment& segment : segments_)
        segment.set_directory(path_);
    cleaned_to_ = current.cleaned_to_;
    flushes_.succeed(current.flushes_);
}

std::uint64_t Log::size_bytes() const
{
    std::uint64_t bytes = 0;
    for (LogSegment const& segment : segments_)
        bytes += segment.size_bytes();
    return bytes;
}

bool Log::set_high_watermark(Offset high_watermark)
{
    Offset const clamped = std::clamp(high_watermark, start_, end_);
    if (clamped == high_watermark_)
        return false;
    in_old_segment_ = false;
    high_watermark_ = clamped;
    producers_.on_high_watermark(clamped);
    return true;
}

bool Log::raise_start(Offset start, Out& out)
{
    if (start <= start_)
        return false;
    ENSURE(start <= high_watermark_, "a log starts at or below its high watermark");
    start_ = start;
    if (epochs_.truncate_from_start(start))
        write_cut_epochs(out);
    return true;
}

// -- Append -------------------------------------------------------------------------------------
Log::Appended Log::append_as_leader(Env const& env, RecordBatch const& sent, Epoch epoch,
                                    TopicConfig const& topic, Duration producer_id_expiration,
                                    Out& out, AppendOrigin const& origin)
{
    Appended result;
    // LogValidator: a topic's own codec is applied before sizes are judged once more.
    sim::Ref<RecordBatch> converted;
    bool const fits = static_cast<std::int64_t>(sent.size_bytes) <= topic.max_message_bytes;
    if (fits && topic.compression_type && *topic.compression_type != sent.codec &&
        sent.from_producer())
        converted = sent.recompressed(*topic.compression_type);
    RecordBatch const& batch = converted ? *converted : sent;
    if (static_cast<std::int64_t>(batch.size_bytes) > topic.max_message_bytes) {
        result.error = Error::message_too_large;
        return result;
    }
    result.error = check_appended_records(sent, topic, env.wall);
    if (result.error != Error::none)
        return result;
    if (static_cast<std::int64_t>(batch.size_bytes) > topic.segment_bytes) {
        result.error = Error::record_list_too_large;
        return result;
    }
    expire_producers(env, producer_id_expiration);
    ProducerState::Verdict const verdict = producers_.check(batch, origin);
    if (verdict.error != Error::none) {
        result.error = verdict.error;
        result.expected_sequence = verdict.expected_sequence;
        return result;
    }
    if (verdict.done_already) {
        result.done_already = true;
        result.base_offset = end_;
        result.last_offset = end_ - 1;
        return result;
    }
    if (verdict.duplicate) {
        result.base_offset = verdict.duplicate->base_offset;
        result.last_offset = verdict.duplicate->last_offset;
        return result;
    }
    bool const append_time = topic.message_timestamp_type == TimestampType::log_append_time;
    result.batch = batch.stamped(end_, epoch, append_time ? std::optional{env.wall} : std::nullopt);
    result.base_offset = end_;
    result.last_offset = result.batch->last_offset();
    append(env, result.batch, topic, out);
    return result;
}

void Log::append_as_follower(Env const& env, BatchRef batch, TopicConfig const& topic, Out& out)
{
    ENSURE(batch->base_offset >= end_, "a follower appends at the end of its log");
    append(env, std::move(batch), topic, out);
}

bool Log::forget_refused(Env const& env, Out& out)
{
    active().forget_refused(env, out);
    Offset const end = std::max(active().end(), active().base());
    if (end >= end_)
        return false;
    end_ = end;
    high_watermark_ = std::min(high_watermark_, end_);
    flushes_.cut(end_);
    rebuild_producers(env, end_, out);
    return true;
}

Offset Log::written_end(Env const& env) const
{
    LogSegment const& last = segments().back();
    std::size_t const whole = last.written_batches(env);
    return whole < last.batches().size() ? last.batches()[whole].base : end_;
}

bool Log::forget_end()
{
    if (active().empty() || !active().batches().back().batch->control || active().end() != end_)
        return false;
    end_ = active().batches().back().base;
    return true;
}

void Log::append(Env const& env, BatchRef batch, TopicConfig const& topic, Out& out)
{
    if (epochs_.assign(batch->leader_epoch, batch->base_offset))
        write_epochs(out);
    if (char const* const full = active().full_for(*batch, topic, env.wall))
        roll(env, topic, full, out);
    note_producer(env, *batch, active(), out);
    end_ = batch->end_offset();
    active().append(env, std::move(batch), topic, out);
    if (end_ - flushes_.asked_to() >= topic.flush_messages) {
        flush(env, out, rules_.index_files_fsynced ? 2 : 0);
        flushes_.set_awaited();
    }
}

// A new segment at the end of the log. The old one is flushed in the background; until then it is
// beyond the recovery point.
void Log::roll(Env const& env, TopicConfig const& topic, char const* why, Out& out)
{
    if (active().base() == end_)
        return;  // An empty segment begins there already.
    active().close(env, out);
    out.note(words::SegmentRolled{.partition = name(),
                                  .why = why,
                                  .from = active().base(),
                                  .to = end_,
                                  .bytes = active().size_bytes()});
    add_segment(env, end_, topic, out);
    in_old_segment_ = !rules_.high_watermark_follows_roll && high_watermark_ == end_;
    take_snapshot(env, false, out);
    out.arm(timer(TimerKind::log_rolled, active().file().value), {});
}

// -- Epochs and truncation ----------------------------------------------------------------------
void Log::begin_epoch(Epoch epoch, Out& out)
{
    if (epochs_.assign(epoch, end_))
        write_epochs(out);
}

bool Log::truncate_to(Env const& env, Offset end, TopicConfig const& topic, Out& out)
{
    if (end >= end_) {
        if (epochs_.truncate_from_end(end_))
            write_cut_epochs(out);
        return false;
    }
    finish_swap(env, out);
    // Unlike Kafka: a file cannot be cut inside a range of stored records, so all of it is dropped.
    LogSegment const& cut = segments_[segment_of(end)];
    if (!cut.empty() && is_stored(*cut.batches().front().batch))
        if (std::size_t const index = cut.index_of(end); index < cut.batches().size())
            if (RecordBatch const& batch = *cut.batches()[index].batch; is_stored(batch))
                end = std::min(end, batch.base_offset);
    if (end < active().base())
        ++cuts_;
    if (end < segments_.front().base()) {
        truncate_fully_and_start_at(env, end, topic, out);
        return true;
    }
    while (segments_.size() > 1 && active().base() > end) {
        active().mark_deleted(env, topic.file_delete_delay, out);
        segments_.pop_back();
    }
    active().truncate_to(env, end, out);
    if (cleaned_to_)
        cleaned_to_ = std::min(*cleaned_to_, active().base());
    end_ = end;
    start_ = std::min(start_, end_);
    high_watermark_ = std::min(high_watermark_, end_);
    flushes_.cut(end_);
    if (epochs_.truncate_from_end(end))
        write_cut_epochs(out);
    while (!snapshots_.empty() && snapshots_.back() > end_)
        delete_snapshot(env, snapshots_.back(), {}, out);
    rebuild_producers(env, end_, out);
    return true;
}

void Log::truncate_fully_and_start_at(Env const& env, Offset start, TopicConfig const& topic,
                                      Out& out)
{
    finish_swap(env, out);
    ++cuts_;
    if (cleaned_to_)
        cleaned_to_ = std::min(*cleaned_to_, start);
    // A segment that begins where the new one does is emptied and used again.
    std::vector<LogSegment> old = std::exchange(segments_, {});
    for (LogSegment& segment : old) {
        if (segment.base() == start) {
            segment.truncate_to(env, start, out);
            segments_.push_back(std::move(segment));
        } else {
            segment.mark_deleted(env, topic.file_delete_delay, out);
        }
    }
    // A failed directory keeps its old segments, so a new file would leave a gap after them. The
    // new segment then borrows an old file until the disk error takes the log offline.
    if (segments_.empty() && !writable(env))
        segments_.emplace_back(env, path_, start, Duration{}, old.back().file());
    else if (segments_.empty())
        add_segment(env, start, topic, out);
    start_ = local_start_ = end_ = start;
    // KAFKA-9491: it may lie before the start of the log else.
    if (rules_.high_watermark_follows_full_cut)
        high_watermark_ = start;
    flushes_.cut(start);
    while (!snapshots_.empty())
        delete_snapshot(env, snapshots_.back(), {}, out);
    producers_.clear();
    epochs_.clear();
    write_cut_epochs(out);
}

void Log::write_epochs(Out& out)
{
    out.replace(files_.epochs, sim::share<LeaderEpochCheckpoint>(epochs_.entries()));
}

// What a cut takes from it. Between KAFKA-15046 and KAFKA-16541 nobody flushed the new file before
// it took the place of the old one: a power loss could leave an empty or torn one.
void Log::write_cut_epochs(Out& out)
{
    if (rules_.epochs_fsynced)
        return write_epochs(out);
    out.truncate(files_.epochs, 0);
    out.append(files_.epochs, sim::share<LeaderEpochCheckpoint>(epochs_.entries()));
}

// -- Read ---------------------------------------------------------------------------------------
std::size_t Log::segment_of(Offset offset) const
{
    // Mostly it is the last.
    if (segments_.back().base() <= offset)
        return segments_.size() - 1;
    auto const after = std::upper_bound(
        segments_.begin(), segments_.end(), offset,
        [](Offset wanted, LogSegment const& segment) { return wanted < segment.base(); });
    return after == segments_.begin() ? 0 : static_cast<std::size_t>(after - segments_.begin()) - 1;
}

std::uint64_t Log::read(Env const& env, Offset from, Offset bound, std::uint64_t max_bytes,
                        bool at_least_one, std::vector<BatchRef>& batches, bool* cut_off) const
{
    std::uint64_t bytes = 0;
    // KAFKA-9196: what is asked for lies in a later segment than where the bound seems to be, so
    // that segment is read to its end.
    if (in_old_segment_ && from == bound && bound == high_watermark_)
        bound = end_;
    if (from >= bound)
        return bytes;
    for (std::size_t s = segment_of(from); s < segments_.size() && bytes == 0; ++s) {
        segments_[s].let_go();
        auto const& stored = segments_[s].batches();
        std::size_t i = segments_[s].index_of(from);
        if (i == stored.size())
            continue;  // Nothing at or behind it in this one: the next begins beyond it.
        for (; i < stored.size(); ++i) {
            BatchRef const& batch = stored[i].batch;
            if (is_stored(*batch)) {
                Offset const first = std::max(from, batch->base_offset);
                Offset const end =
                    std::min(bound, end_of_stored_slice(*batch, first,
                                                        max_bytes - std::min(bytes, max_bytes),
                                                        at_least_one && bytes == 0));
                if (first < end) {
                    batches.push_back(
                        stored_slice(*segments_[s].as_read(*env.disk, i, batch), first, end));
                    bytes += batches.back()->size_bytes;
                }
                if (end == batch->end_offset())
                    continue;
                if (cut_off != nullptr && end < bound)
                    *cut_off = true;
                break;
            }
            if (batch->end_offset() > bound)
                break;
            if (bytes + batch->size_bytes > max_bytes && !(at_least_one && bytes == 0)) {
                if (cut_off != nullptr)
                    *cut_off = true;
                break;
            }
            bytes += batch->size_bytes;
            batches.push_back(segments_[s].as_read(*env.disk, i, batch));
        }
        break;
    }
    return bytes;
}

void Log::load(Offset from, std::uint64_t bytes, Out& out) const
{
    for (std::size_t s = segment_of(from); s < segments_.size(); ++s) {
        std::size_t const first = segments_[s].index_of(from);
        if (first == segments_[s].batches().size())
            continue;
        StoredBatch const& found = segments_[s].batches()[first];
        std::uint64_t position = found.position;
        if (is_stored(*found.batch) && from > found.base)
            position +=
                static_cast<std::uint64_t>(from - found.base) * stored_record_bytes(*found.batch);
        out.load(segments_[s].file(), position, bytes);
        return;
    }
}

Offset Log::end_of_batch_at(Offset offset) const
{
    LogSegment const& segment = segments_[segment_of(offset)];
    std::size_t const index = segment.index_of(offset);
    return index < segment.batches().size() ? segment.batches()[index].batch->end_offset() : offset;
}

std::uint64_t Log::bytes_between(Offset from, Offset bound, std::uint64_t enough) const
{
    std::uint64_t bytes = 0;
    if (from >= bound)
        return bytes;
    for (std::size_t s = segment_of(from); s < segments_.size(); ++s) {
        auto const& stored = segments_[s].batches();
        for (std::size_t i = segments_[s].index_of(from); i < stored.size(); ++i) {
            if (bytes >= enough || stored[i].batch->end_offset() > bound)
                return bytes;
            bytes += stored[i].batch->size_bytes;
        }
    }
    return bytes;
}

std::optional<TimestampAndOffset> Log::offset_by_time(std::int64_t timestamp_ms) const
{
    for (LogSegment const& segment : segments_)
        if (std::max(to_millis(segment.largest_timestamp()), segment.max_record_ms()) >=
            timestamp_ms)
            return segment.find_by_time(timestamp_ms, start_);
    return std::nullopt;
}

std::optional<TimestampAndOffset> Log::offset_of_latest_time() const
{
    LogSegment const* latest = nullptr;
    for (LogSegment const& segment : segments_)
        if (!segment.empty() &&
            (latest == nullptr || segment.max_record_ms() > latest->max_record_ms()))
            latest = &segment;
    return latest != nullptr ? latest->find_latest_time() : std::nullopt;
}

std::size_t Log::batch_count() const
{
    std::size_t count = 0;
    for (LogSegment const& segment : segments_)
        count += segment.batches().size();
    return count;
}

BatchRef const& Log::batch(std::size_t index) const
{
    for (LogSegment const& segment : segments_) {
        if (index < segment.batches().size())
            return segment.batches()[index].batch;
        index -= segment.batches().size();
    }
    ENSURE(false, "the log contains the requested batch");
}

}  // namespace odradek::kafka
