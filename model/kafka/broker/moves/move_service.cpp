#include "model/kafka/broker/moves/move_service.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include <fmt/format.h>

#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/broker.h"
#include "model/base/switches/rules/replica_moves.h"
#include "model/base/words/moves/move_words.h"
#include "model/kafka/broker/broker.h"
#include "model/kafka/coordinator/internal_topic.h"
#include "model/kafka/replica/partition.h"
#include "sim/ensure.h"

namespace odradek::kafka::moves {

namespace {

// A file name has at most 255 characters, and ".<UUID>-future" takes 40.
constexpr std::size_t longest_movable_name = 215;

// AbstractFetcherManager.getFetcherId
std::uint32_t thread_of(std::string const& topic, std::int32_t partition, std::size_t threads)
{
    auto const hash = static_cast<std::int32_t>(31U * static_cast<std::uint32_t>(java_hash(topic)) +
                                                static_cast<std::uint32_t>(partition));
    return hash == INT32_MIN
               ? 0
               : static_cast<std::uint32_t>(std::abs(hash)) % static_cast<std::uint32_t>(threads);
}

bool is_in_assigned_directory(ServiceContext const& at, LogLoading::Opening const& log)
{
    PartitionRegistration const* const partition = at.image.partition(log.partition);
    return !at.broker.config().zookeeper && partition != nullptr &&
           partition->has_replica(at.self) &&
           partition->directory_of(at.self) == at.replicas.directories()[log.directory].id;
}

}  // namespace

// -- Startup --------------------------------------------------------------------------------------

// A future log in the assigned directory replaces the current log, however far behind it is.
void MoveService::before_load(ServiceContext const& at)
{
    LogDirs const& dirs = at.replicas.directories();
    std::vector<LogLoading::Opening>& current = logs(at).found();
    std::vector<LogLoading::Opening> assigned;
    for (LogLoading::Opening& log : std::exchange(current, {})) {
        if (!dirs[log.directory].online)
            continue;
        if (is_in_assigned_directory(at, log))
            assigned.push_back(log);
        (FutureLogs::is_future(log) ? found_ : current).push_back(std::move(log));
    }
    for (LogLoading::Opening& log : assigned) {
        std::string const name = FutureLogs::partition_name(log);
        auto const is_duplicate = [&](LogLoading::Opening const& other) {
            return other.partition == log.partition && other.files != log.files;
        };
        auto const duplicate = std::find_if(current.begin(), current.end(), is_duplicate);
        bool const future = FutureLogs::is_future(log);
        std::string from;
        if (duplicate != current.end()) {
            if (future ? proposed_fix(at.switches[rule::startup_keeps_current_log])
                       : !at.switches[rule::no_recreate_while_dir_offline])
                continue;
            if (!future)
                at.out.note(words::FutureLogEvent{name, words::FutureLogEvent::What::duplicate});
            from = dirs[duplicate->directory].path;
            logs(at).discard(*duplicate);
            current.erase(duplicate);
        }
        if (!future)
            continue;
        std::erase_if(found_,
                      [&](LogLoading::Opening const& other) { return other.files == log.files; });
        logs(at).promote(log);
        at.out.note(
            words::MoveProgress{name, MoveState::recovered, from, dirs[log.directory].path});
        at.out.observe(ReplicaMoveChanged{at.self, log.partition, MoveState::recovered, from,
                                          dirs[log.directory].path});
        current.push_back(std::move(log));
    }
}

void MoveService::on_start(ServiceContext const& at)
{
    threads_.resize(
        static_cast<std::size_t>(std::max(at.config.num_replica_alter_log_dirs_threads, 1)));
    quota_.emplace(at.config.replica_alter_log_dirs_io_max_bytes_per_second,
                   at.config.alter_log_dirs_replication_quota_window_num,
                   at.config.alter_log_dirs_replication_quota_window_size);
    LogDirs const& dirs = at.replicas.directories();
    for (LogLoading::Opening const& log : std::exchange(found_, {})) {
        if (!dirs[log.directory].online)
            continue;
        Partition const* const partition = at.replicas.partition(log.partition);
        // A future log is stray if it shares a directory with its current log, or if there is no
        // current log and no offline directory that could contain one.
        bool const stray = partition != nullptr
                               ? partition->log().files().directory == log.directory
                               : !dirs.any_offline();
        if (stray || logs(at).future(log.partition) != nullptr) {
            at.out.note(words::FutureLogEvent{FutureLogs::partition_name(log),
                                              words::FutureLogEvent::What::stray});
            logs(at).discard(log);
            continue;
        }
        bool const configured = partition != nullptr && !at.broker.config().zookeeper;
        logs(at).open(log, configured ? partition->topic() : *at.config.topic);
        if (partition != nullptr && logs(at).future(log.partition) != nullptr)
            begin(at, log.partition, MoveState::resumed);
    }
}

// -- Requests -------------------------------------------------------------------------------------

bool MoveService::on_request(ServiceContext const& at, RequestId request, Message const& message)
{
    auto const* const alter_request = get_if<AlterReplicaLogDirsRequest>(&message);
    if (alter_request == nullptr)
        return false;
    AlterReplicaLogDirsResponse response;
    for (ReplicaLogDir const& replica : alter_request->replicas)
        response.errors.push_back(alter(at, replica));
    at.out.reply(request, std::move(response));
    return true;
}

Error MoveService::alter(ServiceContext const& at, ReplicaLogDir const& requested)
{
    std::string const name = fmt::format("{}-{}", requested.topic, requested.partition);
    auto const reject = [&](Error error, char const* reason) {
        at.out.note(words::MoveRejected{name, requested.log_dir, error, reason});
        return error;
    };
    LogDirs const& dirs = at.replicas.directories();
    std::vector<std::string> const& paths = at.config.log_dirs;
    auto const to = static_cast<std::uint32_t>(
        std::find(paths.begin(), paths.end(), requested.log_dir) - paths.begin());
    if (name.size() > longest_movable_name)
        return reject(Error::invalid_topic_exception, "the topic name is too long");
    if (to == paths.size())
        return reject(Error::log_dir_not_found, "the directory is not in log.dirs");
    if (!dirs[to].online)
        return reject(Error::kafka_storage_error, "the directory is offline");
    if (dirs[to].is_cordoned(at.config))
        return reject(Error::invalid_replica_assignment, "the directory is cordoned");
    std::optional<TopicView> const topic = at.image.topic(std::string_view(requested.topic));
    TopicPartition const id{topic ? topic->id() : TopicId{}, requested.partition};
    if (topic && at.replicas.partitions().is_offline(id))
        return reject(Error::kafka_storage_error, "the replica is offline");
    bool const exists = topic && requested.partition >= 0 && at.image.partition(id) != nullptr;
    if (!exists || at.replicas.partition(id) == nullptr) {
        logs(at).prefer(name, to);
        return reject(exists ? Error::replica_not_available : Error::unknown_topic_or_partition,
                      "the broker has no such replica, and would create it in that directory");
    }
    if (moves_.contains(id) && moves_.at(id).to != to)
        end(at, id, MoveState::cancelled);
    if (moves_.contains(id) || at.replicas.partition(id)->log().files().directory == to)
        return Error::none;
    if (dirs.any_offline())
        return reject(Error::kafka_storage_error, "an offline directory may have a future log");
    logs(at).create(id, to);
    begin(at, id, MoveState::started);
    return Error::none;
}

// -- Starting and ending a move -------------------------------------------------------------------

ReplicaMoveChanged MoveService::describe(ServiceContext const& at, Move const& move,
                                         MoveState state)
{
    LogDirs const& dirs = at.replicas.directories();
    return {at.self,
            move.id,
            state,
            dirs[move.from].path,
            dirs[move.to].path,
            logs(at).future(move.id)->size_bytes()};
}

void MoveService::report(ServiceContext const& at, Move const& move, ReplicaMoveChanged change)
{
    at.out.note(words::MoveProgress{fmt::format("{}-{}", move.topic, move.id.partition),
                                    change.state, change.from, change.to});
    at.out.observe(std::move(change));
}

void MoveService::assign(ServiceContext const& at, TopicPartition id, std::uint32_t directory)
{
    DirectoryAssignments& assignments = at.broker.directory_assignments();
    assignments.assign(id, at.replicas.directories()[directory].id);
    assignments.send(at.env, at.image, at.out);
}

void MoveService::begin(ServiceContext const& at, TopicPartition id, MoveState state)
{
    Partition const& partition = *at.replicas.partition(id);
    std::string const topic = partition.name().substr(0, partition.name().rfind('-'));
    ENSURE(!moves_.contains(id), "a replica has at most one move");
    Move const& move = moves_[id] = {.id = id,
                                     .topic = topic,
                                     .from = partition.log().files().directory,
                                     .to = logs(at).future(id)->files().directory,
                                     .thread = thread_of(topic, id.partition, threads_.size()),
                                     .leader_epoch = partition.leader_epoch()};
    DirectoryAssignments& assignments = at.broker.directory_assignments();
    assignments.report_accepted();
    if (moves_.size() == 1)
        assignments.take_accepted();  // Discard the acceptances of earlier moves.
    logs(at).attach(id);
    check_move(at, move);
    report(at, move, describe(at, move, state));
    threads_[move.thread].progress = at.env.world;
    schedule(at, move.thread);
}

void MoveService::end(ServiceContext const& at, TopicPartition id, MoveState state)
{
    Move const move = std::move(moves_.extract(id).mapped());
    report(at, move, describe(at, move, state));
    if (move.state != MoveState::started)  // KAFKA-16297
        assign(at, id, move.from);
    // After a failure of the source, the future log stays for the next startup.
    if (state == MoveState::cancelled || !at.replicas.directories()[move.to].online)
        logs(at).discard(id);
    if (Thread& thread = threads_[move.thread]; thread.selected == id) {
        thread = {};
        thread.progress = at.env.world;
        schedule(at, move.thread);
    }
}

bool MoveService::end_lost_moves(ServiceContext const& at)
{
    LogDirs const& dirs = at.replicas.directories();
    std::vector<std::pair<TopicPartition, MoveState>> lost;
    for (auto const& [id, move] : moves_) {
        Partition const* const partition = at.replicas.partition(id);
        if (!dirs[move.from].online || !dirs[move.to].online)
            lost.emplace_back(id, MoveState::failed);
        else if (partition == nullptr || !partition->move().cleaning_paused)
            lost.emplace_back(id, MoveState::cancelled);  // The replica was deleted.
    }
    for (auto const& [id, state] : lost)
        end(at, id, state);
    return !lost.empty();
}

void MoveService::check_move(ServiceContext const& at, Move const& move) const
{
    Partition const* const partition = at.replicas.partition(move.id);
    Log const* const future = logs(at).future(move.id);
    ENSURE(partition != nullptr && future != nullptr, "a move has a current and a future log");
    ENSURE(move.from != move.to && partition->log().files().directory == move.from &&
               future->files().directory == move.to,
           "the logs of a move are in its two directories");
    ENSURE(partition->move().cleaning_paused, "a moving replica is not cleaned");
    Thread const& thread = threads_[move.thread];
    ENSURE(!thread.selected || moves_.contains(*thread.selected),
           "a thread selects only an existing move");
    ENSURE(thread.fetched ? thread.selected.has_value() : !thread.reading,
           "a thread waits for the disks only after a fetch for its selected move");
}

// Kafka adds every changed partition to its thread again, which restarts the promotion.
void MoveService::on_metadata(ServiceContext const& /*at*/, MetadataDelta const& delta)
{
    for (auto& [id, move] : moves_)
        if (delta.changes(id))
            move.state = MoveState::started;
}

bool MoveService::after_input(ServiceContext const& at)
{
    if (moves_.empty())
        return false;
    for (AssignedReplica const& accepted : at.broker.directory_assignments().take_accepted()) {
        auto const found = moves_.find(accepted.partition);
        if (found == moves_.end() ||
            at.replicas.directories()[found->second.to].id != accepted.directory)
            continue;
        found->second.state = MoveState::accepted;
        report(at, found->second, describe(at, found->second, MoveState::accepted));
    }
    bool const ended = end_lost_moves(at);
    // Wake an idle thread when its move no longer waits for the controller, or the current log has
    // changed. Kafka's thread fetches in a busy loop instead.
    for (auto const& [id, move] : moves_)
        if (Thread const& thread = threads_[move.thread];
            thread.idle && thread.selected == id &&
            (move.state != MoveState::queued || !logs(at).caught_up(id) ||
             logs(at).future(id)->start() < at.replicas.partition(id)->log().start()))
            schedule(at, move.thread);
    return ended;
}

}  // namespace odradek::kafka::moves
