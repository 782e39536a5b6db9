// Reads the final state of a real cluster from disk: the committed metadata and every replica's
// log. The checkers and the kafka-* commands use it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/check/history.h"
#include "model/kafka/metadata/image.h"
#include "tools/cli/real/logs/metadata_tail.h"
#include "tools/cli/real/logs/records_in_file.h"
#include "tools/cli/real/logs/remote_tier.h"
#include "tools/cli/real/logs/replica_tails.h"

namespace odradek::cli {

class ClusterOnDisk {
public:
    // All servers, which have been stopped. UserError if a log cannot be read.
    // `zero_ms`: when time 0 was, by the wall clock; 0: nobody asks for moments.
    explicit ClusterOnDisk(std::vector<ServerFolder> servers, std::int64_t zero_ms = 0);

    std::vector<ServerFolder> const& servers() const { return servers_; }
    // Who is stopped in good order leaves its partitions to others: the metadata as they were at
    // that offset, from now on.
    void rewind_to(kafka::Offset metadata_end);
    void rewind_to(sim::Instant moment);
    kafka::MetadataImage const& image() const { return image_; }
    std::string controller() const;  // "controller-0", of the last epoch; empty: there was none.
    std::int16_t kraft_version() const;  // The finalized one.
    std::string topic_id(kafka::TopicId topic) const { return tail_.topic_id(topic); }

    // Every replica that there is, by partition and broker. What is committed of it: as much as all
    // of the ISR have.
    // What is not committed and younger than `end` less a second was on its way to the others when
    // all servers ended, and is left out.
    std::vector<kafka::check::ReplicaEnd> replicas(RecordsOnDisk& records,
                                                   sim::Instant end = sim::Instant::never()) const;

    // The local files of a replica; null if it has none.
    ReplicaTails::Changes const* local_log(kafka::TopicPartition partition,
                                           kafka::BrokerId broker) const;
    // The leader's batches; for an offline partition, those of the longest replica.
    std::vector<kafka::BatchInFile> batches_of(std::string_view topic) const;
    RemoteTier::Summary remote_summary(kafka::TopicPartition partition) const;
    std::int64_t zero_ms() const { return tail_.zero_ms(); }

    struct StartIncrease {
        sim::Instant at;
        kafka::BrokerId broker;
        kafka::TopicPartition partition;
        kafka::Offset to;
    };
    // Empty unless the cluster has tiered storage.
    std::vector<StartIncrease> const& start_increases() const { return start_increases_; }

private:
    void read_remote_tier();
    std::string remote_key(kafka::TopicPartition partition) const;
    void add_remote_records(ReplicaTails::Changes const& log, RecordsOnDisk& records,
                            kafka::check::ReplicaEnd& replica) const;
    kafka::check::ReplicaEnd replica(ReplicaTails::Changes const& log,
                                     kafka::TopicPartition partition, RecordsOnDisk& records) const;

    std::vector<ServerFolder> servers_;
    MetadataTail tail_;
    std::vector<MetadataChange> metadata_;
    kafka::MetadataImage image_;
    std::vector<ReplicaTails::Changes> logs_;
    // By broker and "orders 0": where a log begins since its records were deleted on request.
    std::map<kafka::BrokerId, std::map<std::string, std::int64_t>> log_starts_;
    RemoteTier remote_;
    std::vector<StartIncrease> start_increases_;
};

}  // namespace odradek::cli
