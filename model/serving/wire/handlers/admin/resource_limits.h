// Odradek's own limits on admin requests, which protect the server's memory. They are checked
// against the receiving broker's metadata, so concurrent requests can exceed them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "model/base/messages/create_partitions.h"
#include "model/base/messages/create_topics.h"
#include "model/base/messages/incremental_alter_configs.h"
#include "model/kafka/controller/assignment.h"
#include "model/serving/wire/broker/call.h"

namespace odradek::kafka::serving {

// Counts the partitions of the cluster and of one request.
class PartitionLimit {
public:
    explicit PartitionLimit(Call const& call);

    Problem admit(kafka::CreateTopicsRequest const& creation);
    Problem admit(kafka::CreatePartitionsRequest const& addition);

private:
    Problem add(std::int64_t partitions, AdminOptions const& options);

    Call const& call_;
    std::int64_t total_{0};
};

// Limits the stored configs, because clients can invent any number of groups, quota entities and
// broker keys.
class ConfigLimit {
public:
    explicit ConfigLimit(MetadataImage const& image);

    Problem admit(AlterConfigsResource const& change);

private:
    void add_name(std::size_t bytes);

    MetadataImage const& image_;
    std::size_t names_{0};
    std::size_t name_bytes_{0};
};

// The error for a broker config value that Kafka accepts but Odradek cannot simulate, or an empty
// string.
std::string check_served_broker_config(KafkaVersion version, std::string const& name,
                                       std::string const& value);

}  // namespace odradek::kafka::serving
