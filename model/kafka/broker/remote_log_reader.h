// The remote reads that the tiered storage service (Owner::tiered) offers to other services.
// Source: RemoteLogManager.asyncRead.
#pragma once

#include <cstdint>
#include <optional>

#include "model/kafka/broker/broker_service.h"
#include "model/kafka/replica/remote_requests.h"

namespace odradek::kafka {

// The download of the leader epochs and the producer snapshot that precede a local log.
struct StateDownload {
    enum class Status : std::uint8_t { in_flight, failed, finished };

    std::uint64_t call{0};
    bool has_epochs{false};
};

class RemoteLogReader : public BrokerService {
public:
    // Whether the broker exceeds remote.log.manager.fetch.max.bytes.per.second.
    virtual bool reads_throttled(ServiceContext const& at) = 0;
    // Returns the read's number. The caller must take the result or cancel the read.
    virtual std::uint64_t start_read(ServiceContext const& at, RemoteReadRequest const& read) = 0;
    // The error, or the batches and aborted transactions, once the read has finished.
    virtual std::optional<FetchPartitionResponse> take_read(std::uint64_t number) = 0;
    // A read that has begun keeps its thread until the store responds.
    virtual void cancel_read(ServiceContext const& at, std::uint64_t number) = 0;
    // Starts or continues the download, and resets it when it ends. Source: TierStateMachine.
    virtual StateDownload::Status download_state(ServiceContext const& at, TopicPartition id,
                                                 StateDownload& download) = 0;
};

}  // namespace odradek::kafka
