// What groups of KIP-848 write into __consumer_offsets, and how it reads back. A group with
// members takes several records: each change writes those that change.
//
// key version | of                     | value
// 3           | group                  | group epoch
// 4           | group                  | topics, as the group saw them last
// 5           | group, member          | what it wants
// 6           | group                  | assignment epoch
// 7           | group, member          | what it is to have
// 8           | group, member          | what it has
// 16          | group, expression      | the topics it stands for
//
// Source: org.apache.kafka.coordinator.group.GroupCoordinatorRecordHelpers,
// GroupMetadataManager.replay; ConsumerGroup*Key.json, ConsumerGroup*Value.json.
//
// Unlike Kafka: since 4.1 it writes a hash of the topics with the group epoch and no record 4.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "model/kafka/coordinator/coordinator_record.h"
#include "model/kafka/group/consumer_group.h"
#include "model/kafka/group/group_records.h"

namespace odradek::kafka {

CoordinatorRecord group_epoch_record(std::string const& group, std::int32_t epoch);
CoordinatorRecord group_topics_record(std::string const& group,
                                      std::map<std::string, SubscribedTopic> topics);
// `names`: of topics that a classic member says it owns.
CoordinatorRecord member_record(std::string const& group, std::string const& member,
                                MemberSubscription wants, TopicNames names = {});
// `at`: since KIP-1263 it is written when that was.
CoordinatorRecord assignment_epoch_record(std::string const& group, std::int32_t epoch,
                                          Instant at = {});
CoordinatorRecord target_record(std::string const& group, std::string const& member,
                                Partitions partitions);
CoordinatorRecord progress_record(std::string const& group, std::string const& member,
                                  MemberProgress has);
CoordinatorRecord regex_record(std::string const& group, std::string const& regex,
                               ResolvedRegex means);
CoordinatorRecord regex_tombstone(std::string const& group, std::string const& regex);

// Everything of one member, in the order in which it may go.
void forget_member(std::string const& group, std::string const& member,
                   std::vector<CoordinatorRecord>& records);
// Who wants what a record says; a tombstone: who is forgotten, the last of the three. Nothing: it
// says something else.
std::optional<std::string> member_of(CoordinatorRecord const& record);
// The epoch that a record says its group is in. Nothing: it says something else.
std::optional<std::int32_t> group_epoch_of(CoordinatorRecord const& record);
// The group is no group of KIP-848 any more.
bool ends_consumer_group(CoordinatorRecord const& record);
// All that makes up a group that is new here.
void write_group(ConsumerGroup const& group, std::vector<CoordinatorRecord>& records);

bool is_of_consumer_group(CoordinatorRecord const& record);
// Of the log, in order. A group is there from its first record to the tombstone of its epoch.
void replay(std::map<std::string, ConsumerGroup>& groups, CoordinatorRecord const& record);

}  // namespace odradek::kafka
