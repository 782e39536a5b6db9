// Produces the records that a share group has rejected, or has delivered too often, to the group's
// dead-letter topic. Source: ShareGroupDLQStateManager; KIP-1191.
//
// Unlike Kafka: a dead letter copies its key and value only from the local log, and is not
// recompressed.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "model/kafka/broker/broker_service.h"
#include "model/kafka/share/leader/share_partition.h"
#include "model/kafka/share/persister/retries.h"

namespace odradek::kafka::share {

class DeadLetterWriter {
public:
    struct Job {
        std::uint32_t instance{0};  // Identifies the share partition instance.
        SharePartitionKey source;
        SharePartition::DeadLetter letter;
        Error error{Error::none};  // In a result.
        TopicPartition target{};
        std::int64_t written{0};    // Records. A job may need several batches.
        std::int64_t in_flight{0};  // Records.
        int failed_lookups{0};
        int failed_requests{0};
    };

    // Queues the job for the next send().
    void submit(ServiceContext const& at, Job job);
    // Also resubmits the jobs whose backoff has ended.
    void send(ServiceContext const& at);
    void on_channel(ServiceContext const& at, ChannelEvent const& event);
    Instant next_retry() const;
    std::vector<Job> take_results() { return std::exchange(results_, {}); }

private:
    void on_response(ServiceContext const& at, NodeId node, ProduceResponse const& response);
    void retry(ServiceContext const& at, Job job, Error error, int Job::* failures);
    void finish(ServiceContext const& at, Job job, Error error);

    NetworkClient network_{inter_broker_client(Channel::dead_letters)};
    std::map<NodeId, std::vector<Job>> jobs_;
    std::multimap<Instant, Job> retries_;
    std::vector<Job> results_;
};

}  // namespace odradek::kafka::share
