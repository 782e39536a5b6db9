// Creates, loads and unloads the share partitions that a broker leads, and collects their writes.
// Each load of a share partition creates a numbered "instance".
// Source: SharePartitionManager, ShareFetchUtils.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/kafka/broker/broker_service.h"
#include "model/kafka/broker/share/dead_letter_writer.h"
#include "model/kafka/share/leader/share_partition.h"
#include "model/kafka/share/persister/persister.h"

namespace odradek::kafka::share {

inline LeaderContext leader_context(ServiceContext const& at)
{
    return {at.env.now, at.switches, at.out};
}

// NONE if this broker leads the partition.
Error leadership_error(ServiceContext const& at, TopicPartition partition);

class SharePartitionManager {
public:
    // The number of a client request that waits for a result; 0 if there is none.
    using Waiter = std::uint64_t;
    struct Completion {
        Waiter waiter{0};
        TopicPartition partition;
        Error error{Error::none};
    };
    struct Effects {
        std::vector<Persister::Call> calls;
        std::vector<DeadLetterWriter::Job> dead_letters;
        std::vector<Completion> acknowledgements;
        std::vector<Completion> failed_loads;
        std::set<std::uint32_t> woken;  // Instances whose waiting fetches must try again.

        bool empty() const;
    };

    // Returns the instance number, and starts loading a new instance. The broker must be the
    // leader.
    std::uint32_t open(ServiceContext const& at, SharePartitionKey const& key, Waiter waiter);
    // Null while the instance is loading, and after it was unloaded.
    SharePartition* active(std::uint32_t instance);
    // A fetch that reads from remote storage keeps other fetches away until wake_after_fetch().
    void lock_for_fetch(std::uint32_t instance) { fetch_locks_.insert(instance); }
    bool is_locked(std::uint32_t instance) const { return fetch_locks_.contains(instance); }
    void wake_after_fetch(std::uint32_t instance);
    // Moves the start offset to the log start offset. Returns the error for the client.
    Error on_out_of_range(ServiceContext const& at, std::uint32_t instance, Offset offset);

    // Without a result, an entry in Effects::acknowledgements follows.
    std::optional<Error> acknowledge(ServiceContext const& at, SharePartitionKey const& key,
                                     std::string const& member,
                                     std::vector<AcknowledgementBatch> const& batches,
                                     Waiter waiter);
    void release_session(ServiceContext const& at, SharePartitionKey const& key,
                         std::string const& member);
    void unload_if_fenced(ServiceContext const& at, SharePartitionKey const& key, Error error);
    void unload_group(ServiceContext const& at, std::string const& group);
    void unload_all(ServiceContext const& at, Error reason);

    void on_metadata(ServiceContext const& at, MetadataDelta const& delta);
    void on_result(ServiceContext const& at, Persister::Call const& result);
    void on_result(ServiceContext const& at, DeadLetterWriter::Job const& result);
    // Handles lost leaderships, new records and expired locks. Returns the next lock deadline.
    Instant poll(ServiceContext const& at);
    bool has_effects() const { return !effects_.empty(); }
    Effects take_effects() { return std::exchange(effects_, {}); }

private:
    struct Instance {
        SharePartition partition;
        // By write number. Number 0 is the load, and its waiter the fetch that started it.
        std::map<std::uint32_t, Waiter> waiters{};
        bool unloaded{false};  // It stays until its locks and writes have ended.
        Offset high_watermark{no_offset};

        bool is_loading() const { return waiters.contains(0); }
    };

    void call(Instance const& instance, ShareStateOperation operation, ShareState state,
              std::uint32_t number = 0);
    void collect(ServiceContext const& at, Instance& instance);
    std::optional<Error> continue_load(ServiceContext const& at, Instance& instance,
                                       Persister::Call const& result);
    // If the stored state covers offsets that the log has lost, starts a reset and returns true.
    bool resets_truncated_state(ServiceContext const& at, Instance const& instance,
                                ShareState const& stored);
    void unload(ServiceContext const& at, SharePartitionKey const& key, Error reason);

    std::map<std::uint32_t, Instance> instances_;
    std::map<SharePartitionKey, std::uint32_t> current_;
    std::uint32_t last_instance_{0};
    std::set<std::uint32_t> fetch_locks_;
    // For the switch share-truncation-resets-start: the share partitions whose stored state has
    // been compared with the log since this broker became the leader.
    std::set<SharePartitionKey> verified_;
    Effects effects_;
};

}  // namespace odradek::kafka::share
