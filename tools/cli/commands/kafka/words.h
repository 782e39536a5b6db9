// Things as Kafka's tools print them: ids, nodes, lists, tables, times.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/text/name_pattern.h"
#include "model/cluster/cluster.h"
#include "tools/cli/commands/kafka/cluster_view.h"

namespace odradek::cli {

std::string topic_id_text(kafka::TopicId topic);  // As files of the metadata log have it.

// Errors.exception as Java prints it: class and message; the class's own message when it is empty.
std::string exception_text(kafka::Error error, std::string_view message = {});
// Errors.message: the class's own.
std::string exception_message(kafka::Error error);
// "org.apache.kafka.common.errors.KafkaStorageException"
std::string exception_class(kafka::Error error);
// What has become of one partition that brokers were asked about: the text of its exception. A call
// whose time was over says so, and what the last answer was.
std::string exception_text(kafka::BrokerAnswer const& answer);

// "/sim/broker-1/DIRECTORY": where a broker's log directory is said to be.
std::string log_dir_path(kafka::BrokerId broker, std::string_view directory);

// "1,2,3"
std::string joined(std::vector<kafka::BrokerId> const& brokers);

// Node.toString: "broker-1:9092 (id: 1 rack: a)"; one that is not alive has no address.
std::string node_text(ClusterView const& cluster, kafka::BrokerId broker);
bool is_live(ClusterView const& cluster, kafka::BrokerId broker);

// ToolsUtils.prettyPrintTable: cells as wide as their column, a tab behind each.
std::string table_of(std::vector<std::string> const& titles,
                     std::vector<std::vector<std::string>> rows);

// What a clock that is right shows at that moment of the run: milliseconds since 1970.
std::int64_t epoch_ms(sim::Instant time);

// A topic's name matches, wholly: a comma stands for "or", blanks for nothing, as in Kafka's
// IncludeList. UserError (64) if it is no regular expression.
class TopicPattern {
public:
    explicit TopicPattern(std::string const& text);
    bool matches(std::string_view topic) const { return takes_all_ || pattern_.matches(topic); }

private:
    kafka::NamePattern pattern_;
    bool takes_all_;
};

bool is_internal_topic(std::string_view topic);

// Of the cluster's metadata, by name, without the metadata topic itself.
std::vector<kafka::TopicView> topics_by_name(ClusterView const& cluster);

}  // namespace odradek::cli
