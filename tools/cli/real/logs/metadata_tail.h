// Tails the controllers' metadata logs and converts committed batches to the model's records, image
// and observations. In ZooKeeper mode it reads ZooKeeper's log until the migration.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/base/observations/any.h"
#include "model/kafka/metadata/image.h"
#include "sim/time.h"

namespace odradek::cli {

// A batch of the metadata log or a part of one, and its elections, ISR changes and fencings. The
// first of `means` is MetadataCommitted; without an epoch it was ZooKeeper that has taken a step.
struct MetadataChange {
    sim::Instant at;  // By its timestamp, a whole ms; what was before time 0 is at 0.
    std::vector<kafka::Observation> means;
    kafka::BatchRef batch;  // Its records (metadata_records_of).
};

class MetadataTail {
public:
    // A server's folder, or one of its log.dirs: of every controller, so that a majority is known.
    // `min_isr`: min.insync.replicas of server.properties, where a topic says nothing.
    explicit MetadataTail(std::vector<std::string> log_dirs, std::int32_t min_isr = 1);
    MetadataTail(MetadataTail&&) noexcept;
    MetadataTail& operator=(MetadataTail&&) noexcept;
    ~MetadataTail();

    void add_controller(std::string log_dir);  // One more from now on.
    // The servers of an ensemble, each by its dataDir: before anything is read.
    void add_zookeeper(std::vector<std::string> const& data_dirs);
    // Time 0 has come; the date counts from 1970. Until then all is at 0.
    void begin(std::int64_t date_ns);
    // The same by the wall clock, for who reads the logs later: ms since 1970.
    void begin_at(std::int64_t zero_ms);
    std::int64_t zero_ms() const;

    // What was committed since it was last asked. Cheap when there is nothing new. UserError if a
    // log cannot be read.
    std::vector<MetadataChange> read_new();
    kafka::MetadataImage const& image() const;
    // node.id of the quorum's leader, or of the broker that is the controller, and the quorum's
    // epoch; nothing: nobody yet.
    std::optional<std::int32_t> active_controller() const;
    // "xBr7Cwu-SpK6Lq2XBe1tTw", as Kafka has drawn it.
    std::string topic_id(kafka::TopicId topic) const;

private:
    struct Reading;
    std::unique_ptr<Reading> reading_;
};

}  // namespace odradek::cli
