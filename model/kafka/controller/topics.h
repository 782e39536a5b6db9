// Topics are created, deleted and given more partitions: names, counts, placement, configuration;
// Kafka's checks in Kafka's order, with its words. Source: ReplicationControlManager.createTopics,
// deleteTopics, createPartitions; org.apache.kafka.common.internals.Topic.
#pragma once

#include "model/base/messages/create_partitions.h"
#include "model/base/messages/create_topics.h"
#include "model/base/messages/delete_topics.h"
#include "model/kafka/controller/assignment.h"
#include "model/kafka/controller/decision.h"
#include "model/kafka/controller/placement.h"

namespace odradek::kafka {

// What is wrong with a topic's name, in Kafka's words; empty if nothing.
std::string topic_name_problem(std::string_view name);

// Kafka's limit on the metadata records, and so on the partitions, of one request.
inline constexpr std::int32_t max_records_per_operation = 10'000;

// Normalizes the values.
Problem check_topic_configs(KafkaVersion version, std::vector<ConfigEntry>& configs,
                            ConfigMap const& server = {});

CreatedTopic created_topic(TopicId id, std::vector<std::vector<BrokerId>> const& assignment);

Decision<CreateTopicsResponse> decide_create_topics(ControllerView const& cluster,
                                                    CreateTopicsRequest const& request,
                                                    Draw const& draw, Out& out);

// By name, as the admin client asks; Kafka's controller finds the id first.
Decision<DeleteTopicsResponse> decide_delete_topics(ControllerView const& cluster,
                                                    DeleteTopicsRequest const& request, Out& out);

// The new partitions have as many replicas as the first.
Decision<CreatePartitionsResponse> decide_create_partitions(ControllerView const& cluster,
                                                            CreatePartitionsRequest const& request,
                                                            Draw const& draw, Out& out);

}  // namespace odradek::kafka
