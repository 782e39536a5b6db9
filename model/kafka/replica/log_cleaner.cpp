#include "model/kafka/replica/log_cleaner.h"

#include <algorithm>
#include <utility>

#include "model/base/words/log.h"
#include "model/kafka/replica/partition.h"
#include "sim/wide.h"

namespace odradek::kafka {

static std::size_t cleaners_wanted(BrokerConfig const& config)
{
    return config.log_cleaner_enable
               ? static_cast<std::size_t>(std::max(config.log_cleaner_threads, 0))
               : 0;
}

LogCleaner::Settings::Settings(BrokerConfig const& config)
    : threads(cleaners_wanted(config)),
      dedupe_buffer_size(config.log_cleaner_dedupe_buffer_size),
      load_factor(config.log_cleaner_io_buffer_load_factor),
      io_buffer_size(config.log_cleaner_io_buffer_size),
      max_message_bytes(config.topic->max_message_bytes),
      max_bytes_per_second(config.log_cleaner_io_max_bytes_per_second),
      backoff(config.log_cleaner_backoff)
{
}

LogCleaner::LogCleaner(BrokerConfig const& config) : settings_(config), threads_(settings_.threads)
{
}

// LogCleaner.reconfigure restarts all threads. A segment swap cannot be interrupted.
bool LogCleaner::restart_due(BrokerConfig const& config) const
{
    return !stopped_ && settings_ != Settings(config) &&
           std::none_of(threads_.begin(), threads_.end(), [](Thread const& thread) {
               return thread.cleaning && thread.cleaning->swapping();
           });
}

void LogCleaner::start(ReplicaContext const& at, PartitionTable const& partitions)
{
    started_once_ = true;
    started_ = at.env.now;
    for (std::uint32_t slot = 0; slot < partitions.slots(); ++slot)
        if (Partition const* const partition = partitions.at(slot);
            partition && partition->topic().cleanup_policy.compacts)
            return wake(at);
}

// Threads look every log.cleaner.backoff.ms from their start on, even if there is nothing to see;
// that much of it happens only when somebody needs it.
void LogCleaner::wake(ReplicaContext const& at)
{
    if (restart_due(at.config)) {
        for (Thread& thread : threads_)
            if (thread.cleaning)
                thread.cleaning->abandon(at.out);
        settings_ = Settings(at.config);
        threads_.assign(settings_.threads, {});
        started_ = at.env.now;
        running_ = false;
    }
    if (running_ || !started_once_ || stopped_ || threads_.empty())
        return;
    running_ = true;
    Duration const period = std::max(at.config.log_cleaner_backoff, Duration{1'000'000});
    Duration const since = at.env.now - started_;
    Duration const next = since == Duration{} ? Duration{} : period - since % period;
    for (std::uint32_t i = 0; i < threads_.size(); ++i)
        if (!threads_[i].cleaning)
            arm(at, i, next);
}

void LogCleaner::arm(ReplicaContext const& at, std::uint32_t thread, Duration delay)
{
    at.out.arm(timer(TimerKind::log_cleaner, thread), delay);
}

bool LogCleaner::writes(sim::FileId file) const
{
    return std::any_of(threads_.begin(), threads_.end(),
                       [file](Thread const& one) { return one.writes == file; });
}

bool LogCleaner::cleans(TopicPartition partition) const
{
    return std::any_of(threads_.begin(), threads_.end(), [partition](Thread const& one) {
        return one.cleaning && one.cleaning->partition() == partition;
    });
}

void LogCleaner::abandon(ReplicaContext const& at, TopicPartition partition, bool directory_works)
{
    uncleanable_.erase(partition);
    for (std::uint32_t i = 0; i < threads_.size(); ++i) {
        Thread& thread = threads_[i];
        if (!thread.cleaning || thread.cleaning->partition() != partition)
            continue;
        if (directory_works)
            thread.cleaning->abandon(at.out);
        thread = {};
        arm(at, i, {});
    }
}

LogCleaner::Turn LogCleaner::on_timer(ReplicaContext const& at, PartitionTable& partitions,
                                      std::uint32_t thread)
{
    if (stopped_ || thread >= threads_.size() || threads_[thread].waits())
        return {};
    return go_on(at, partitions, thread);
}

LogCleaner::Turn LogCleaner::on_read(ReplicaContext const& at, PartitionTable& partitions,
                                     sim::FileId file)
{
    for (std::uint32_t i = 0; i < threads_.size(); ++i)
        if (threads_[i].reads == file) {
            threads_[i].reads.reset();
            return stopped_ ? Turn{} : go_on(at, partitions, i);
        }
    return {};
}

LogCleaner::Turn LogCleaner::on_flushed(ReplicaContext const& at, PartitionTable& partitions,
                                        sim::FileId file)
{
    for (std::uint32_t i = 0; i < threads_.size(); ++i)
        if (threads_[i].writes == file) {
            threads_[i].writes.reset();
            return stopped_ ? Turn{} : go_on(at, partitions, i);
        }
    return {};
}

// Throttler: all threads together move no more than so many bytes a second.
void LogCleaner::charge(ReplicaContext const& at, std::uint64_t bytes)
{
    std::int64_t const rate = at.config.log_cleaner_io_max_bytes_per_second;
    if (rate == 0 || bytes == 0)
        return;
    auto const took = static_cast<std::int64_t>(sim::UnsignedWide{bytes} * 1'000'000'000 /
                                                static_cast<std::uint64_t>(rate));
    may_move_ = std::max(may_move_, at.env.now) + Duration{took};
}

bool LogCleaner::pick(ReplicaContext const& at, PartitionTable& partitions, Thread& thread,
                      Turn& turn)
{
    Partition* dirtiest = nullptr;
    Cleanable most;
    bool any = false;
    for (std::uint32_t slot = 0; slot < partitions.slots(); ++slot) {
        Partition* const partition = partitions.at(slot);
        if (partition == nullptr || !partition->topic().cleanup_policy.compacts)
            continue;
        any = true;
        if (cleans(partition->id()) || uncleanable_.contains(partition->id()) ||
            partition->log().swapping() || partition->move().cleaning_paused)
            continue;
        Cleanable const found =
            cleanable(partition->log(), partition->topic(), at.env.wall, at.switches);
        if (found.reset) {
            at.out.note(
                words::DirtyAgain{.partition = partition->name(),
                                  .cleaned_to = partition->log().cleaned_to().value_or(no_offset),
                                  .start = partition->log().start(),
                                  .log_end = partition->log().end()});
            partition->log().set_cleaned_to(found.first_dirty);
            turn.checkpoint = true;
        }
        if (found.due(partition->topic()) && (dirtiest == nullptr || found.dirtier_than(most))) {
            dirtiest = partition;
            most = found;
        }
    }
    running_ = any;
    if (dirtiest == nullptr)
        return false;
    at.out.note(words::Cleans{.partition = dirtiest->name(),
                              .from = most.first_dirty,
                              .to = most.first_uncleanable,
                              .dirty_bytes = most.dirty_bytes,
                              .bytes = most.total_bytes(),
                              .overdue = most.overdue});
    auto const threads = static_cast<std::int64_t>(threads_.size());
    thread.cleaning.emplace(
        dirtiest->id(), dirtiest->log(), most,
        Cleaning::Memory{at.config.log_cleaner_dedupe_buffer_size / threads,
                         at.config.log_cleaner_io_buffer_load_factor,
                         static_cast<std::uint64_t>(std::max<std::int64_t>(
                             at.config.log_cleaner_io_buffer_size / threads / 2, 1))},
        at.env.wall, CleaningRules(at.switches));
    return true;
}

LogCleaner::Turn LogCleaner::go_on(ReplicaContext const& at, PartitionTable& partitions,
                                   std::uint32_t number)
{
    Turn turn;
    Thread& thread = threads_[number];
    using Kind = Cleaning::Step::Kind;
    for (;;) {
        if (restart_due(at.config)) {
            wake(at);
            return turn;
        }
        if (!thread.cleaning && !pick(at, partitions, thread, turn)) {
            turn.looked = true;
            if (running_)
                arm(at, number, std::max(at.config.log_cleaner_backoff, Duration{1'000'000}));
            return turn;
        }
        if (may_move_ > at.env.now) {
            arm(at, number, may_move_ - at.env.now);
            return turn;
        }
        Partition* const partition = partitions.find(thread.cleaning->partition());
        if (partition == nullptr) {
            thread.cleaning.reset();  // Its files went with it.
            continue;
        }
        Log& log = partition->log();
        Cleaning::Step const step =
            thread.cleaning->go_on(at.env, at.self, log, partition->topic(), at.out);
        charge(at, step.bytes);
        switch (step.kind) {
        case Kind::again:
            continue;
        case Kind::read:
            thread.reads = step.file;
            return turn;
        case Kind::flush:
            thread.writes = step.file;
            return turn;
        case Kind::pause:
            arm(at, number, step.pause);
            return turn;
        case Kind::complete: {
            Cleaning const& done = *thread.cleaning;
            Cleaning::Statistics const& is = done.statistics();
            at.out.note(words::Cleaned{.partition = log.name(),
                                       .from = done.first_dirty(),
                                       .to = done.cleaned_to(),
                                       .map_full = done.map_full(),
                                       .records_read = is.records_read,
                                       .records_left = is.records_left,
                                       .bytes_read = is.bytes_read,
                                       .bytes_left = is.bytes_left,
                                       .without_key = is.without_key});
            log.set_cleaned_to(done.cleaned_to());
            break;
        }
        case Kind::aborted:
            // The log knows how far it is clean now.
            at.out.note(words::LogFinding{words::LogFinding::What::cut_while_cleaned, log.name()});
            break;
        case Kind::corrupt:
            at.out.note(words::LogFinding{words::LogFinding::What::no_batch, log.name()});
            thread.cleaning->abandon(at.out);
            uncleanable_.insert(partition->id());
            break;
        }
        thread.cleaning.reset();
        turn.checkpoint = true;
        turn.looked = true;
        // The next look is another turn: retention comes first.
        arm(at, number, {});
        return turn;
    }
}

}  // namespace odradek::kafka
