// The fetching part of a ShareFetch request: waits for records, reads them from the local log or
// from remote storage, and acquires them. Source: DelayedShareFetch, ShareFetchUtils.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "model/base/messages/share_fetch.h"
#include "model/kafka/broker/share/share_partition_manager.h"

namespace odradek::kafka::share {

class DelayedShareFetch {
public:
    using Results = std::map<TopicPartition, ShareFetchPartitionResponse>;
    struct Target {
        TopicPartition partition;
        std::uint32_t instance{0};  // The share partition's number in SharePartitionManager.
    };

    // The byte limits of `request` must already include the broker's limits.
    DelayedShareFetch(ShareFetchRequest request, std::vector<Target> targets, Instant now);

    Instant deadline() const { return deadline_; }
    // Whether to call try_complete(). `woken` lists the instances whose fetches must try again.
    bool needs_attempt(Instant now, std::set<std::uint32_t> const& woken) const;
    // If the fetch is over, adds its records and errors to `results` and returns true.
    bool try_complete(ServiceContext const& at, SharePartitionManager& manager, Results& results);

private:
    struct Read : Target {
        Offset offset;
        Offset bound;  // The high watermark, or the last stable offset.
        bool read_committed{false};
        bool is_remote{false};
        std::uint64_t remote_number{0};
        std::optional<FetchPartitionResponse> data{};
    };

    std::vector<Read> acquirable(ServiceContext const& at, SharePartitionManager& manager) const;
    bool has_enough(ServiceContext const& at, std::vector<Read> const& reads) const;
    void start_remote_reads(ServiceContext const& at, SharePartitionManager& manager,
                            std::vector<Read> const& reads);
    bool remote_reads_finished(ServiceContext const& at, SharePartitionManager& manager);
    void complete(ServiceContext const& at, SharePartitionManager& manager, std::vector<Read> reads,
                  Results& results);
    FetchPartitionResponse read_local(ServiceContext const& at, Read const& read,
                                      Offset tracked_end, std::uint64_t max_bytes,
                                      bool at_least_one) const;
    Error acquire(ServiceContext const& at, SharePartitionManager& manager, Read const& read,
                  Results& results);

    ShareFetchRequest request_;
    std::vector<Target> targets_;
    Instant arrival_;
    Instant deadline_;
    std::int64_t remaining_records_;
    std::vector<Read> remote_reads_;
};

}  // namespace odradek::kafka::share
