// The texts are those that Kafka 4.3 sends (org.apache.kafka.common.protocol.Errors).
#include "model/serving/wire/handlers/error_messages.h"

namespace odradek::kafka::serving {

static constexpr struct {
    Error error;
    char const* text;
} default_error_messages[]{
    {Error::unknown_server_error,
     "The server experienced an unexpected error when processing the request."},
    {Error::offset_out_of_range,
     "The requested offset is not within the range of offsets maintained by the server."},
    {Error::corrupt_message, "This message has failed its CRC checksum, exceeds the valid size, "
                             "has a null key for a compacted topic, or is otherwise corrupt."},
    {Error::unknown_topic_or_partition, "This server does not host this topic-partition."},
    {Error::invalid_fetch_size, "The requested fetch size is invalid."},
    {Error::leader_not_available, "There is no leader for this topic-partition as we are in the "
                                  "middle of a leadership election."},
    {Error::not_leader_or_follower,
     "For requests intended only for the leader, this error indicates that the broker is not the "
     "current leader. For requests intended for any replica, this error indicates that the broker "
     "is not a replica of the topic partition."},
    {Error::request_timed_out, "The request timed out."},
    {Error::broker_not_available, "The broker is not available."},
    {Error::replica_not_available,
     "The replica is not available for the requested topic-partition. Produce/Fetch requests and "
     "other requests intended only for the leader or follower return NOT_LEADER_OR_FOLLOWER if the "
     "broker is not a replica of the topic-partition."},
    {Error::message_too_large,
     "The request included a message larger than the max message size the server will accept."},
    {Error::stale_controller_epoch, "The controller moved to another broker."},
    {Error::offset_metadata_too_large, "The metadata field of the offset request was too large."},
    {Error::network_exception, "The server disconnected before a response was received."},
    {Error::coordinator_load_in_progress,
     "The coordinator is loading and hence can't process requests."},
    {Error::coordinator_not_available, "The coordinator is not available."},
    {Error::not_coordinator, "This is not the correct coordinator."},
    {Error::invalid_topic_exception,
     "The request attempted to perform an operation on an invalid topic."},
    {Error::record_list_too_large,
     "The request included message batch larger than the configured segment size on the server."},
    {Error::not_enough_replicas,
     "Messages are rejected since there are fewer in-sync replicas than required."},
    {Error::not_enough_replicas_after_append,
     "Messages are written to the log, but to fewer in-sync replicas than required."},
    {Error::invalid_required_acks, "Produce request specified an invalid value for required acks."},
    {Error::illegal_generation, "Specified group generation id is not valid."},
    {Error::inconsistent_group_protocol,
     "The group member's supported protocols are incompatible with those of existing members or "
     "first group member tried to join with empty protocol type or empty protocol list."},
    {Error::invalid_group_id, "The group id is invalid."},
    {Error::unknown_member_id, "The coordinator is not aware of this member."},
    {Error::invalid_session_timeout,
     "The session timeout is not within the range allowed by the broker (as configured by "
     "group.min.session.timeout.ms and group.max.session.timeout.ms)."},
    {Error::rebalance_in_progress, "The group is rebalancing, so a rejoin is needed."},
    {Error::invalid_commit_offset_size, "The committing offset data size is not valid."},
    {Error::topic_authorization_failed, "Topic authorization failed."},
    {Error::group_authorization_failed, "Group authorization failed."},
    {Error::transactional_id_authorization_failed, "Transactional Id authorization failed."},
    {Error::illegal_sasl_state, "Request is not valid given the current SASL state."},
    {Error::cluster_authorization_failed, "Cluster authorization failed."},
    {Error::invalid_timestamp, "The timestamp of the message is out of acceptable range."},
    {Error::unsupported_version, "The version of API is not supported."},
    {Error::topic_already_exists, "Topic with this name already exists."},
    {Error::invalid_partitions, "Number of partitions is below 1."},
    {Error::invalid_replication_factor,
     "Replication factor is below 1 or larger than the number of available brokers."},
    {Error::invalid_replica_assignment, "Replica assignment is invalid."},
    {Error::invalid_config, "Configuration is invalid."},
    {Error::not_controller, "This is not the correct controller for this cluster."},
    {Error::invalid_request,
     "This most likely occurs because of a request being malformed by the client library or the "
     "message was sent to an incompatible broker. See the broker logs for more details."},
    {Error::unsupported_for_message_format,
     "The message format version on the broker does not support the request."},
    {Error::policy_violation, "Request parameters do not satisfy the configured policy."},
    {Error::out_of_order_sequence_number, "The broker received an out of order sequence number."},
    {Error::duplicate_sequence_number, "The broker received a duplicate sequence number."},
    {Error::invalid_producer_epoch, "Producer attempted to produce with an old epoch."},
    {Error::invalid_txn_state,
     "The producer attempted a transactional operation in an invalid state."},
    {Error::invalid_producer_id_mapping, "The producer attempted to use a producer id which is not "
                                         "currently assigned to its transactional id."},
    {Error::invalid_transaction_timeout,
     "The transaction timeout is larger than the maximum value allowed by the broker (as "
     "configured by transaction.max.timeout.ms)."},
    {Error::concurrent_transactions, "The producer attempted to update a transaction while another "
                                     "concurrent operation on the same transaction was ongoing."},
    {Error::transaction_coordinator_fenced,
     "Indicates that the transaction coordinator sending a WriteTxnMarker is no longer the current "
     "coordinator for a given producer."},
    {Error::operation_not_attempted,
     "The broker did not attempt to execute this operation. This may happen for batched RPCs where "
     "some operations in the batch failed, causing the broker to respond without trying the rest."},
    {Error::kafka_storage_error, "Disk error when trying to access log file on the disk."},
    {Error::unknown_producer_id,
     "This exception is raised by the broker if it could not locate the producer metadata "
     "associated with the producerId in question. This could happen if, for instance, the "
     "producer's records were deleted because their retention time had elapsed. Once the last "
     "records of the producerId are removed, the producer's metadata is removed from the broker, "
     "and future appends by the producer will return this exception."},
    {Error::reassignment_in_progress, "A partition reassignment is in progress."},
    {Error::non_empty_group, "The group is not empty."},
    {Error::group_id_not_found, "The group id does not exist."},
    {Error::fetch_session_id_not_found, "The fetch session ID was not found."},
    {Error::invalid_fetch_session_epoch, "The fetch session epoch is invalid."},
    {Error::topic_deletion_disabled, "Topic deletion is disabled."},
    {Error::fenced_leader_epoch,
     "The leader epoch in the request is older than the epoch on the broker."},
    {Error::unknown_leader_epoch,
     "The leader epoch in the request is newer than the epoch on the broker."},
    {Error::unsupported_compression_type,
     "The requesting client does not support the compression type of given partition."},
    {Error::stale_broker_epoch, "Broker epoch has changed."},
    {Error::offset_not_available,
     "The leader high watermark has not caught up from a recent leader election so the offsets "
     "cannot be guaranteed to be monotonically increasing."},
    {Error::member_id_required,
     "The group member needs to have a valid member id before actually entering a consumer group."},
    {Error::preferred_leader_not_available, "The preferred leader was not available."},
    {Error::group_max_size_reached, "The group has reached its maximum size."},
    {Error::fenced_instance_id,
     "The broker rejected this static consumer since another consumer with the same "
     "group.instance.id has registered with a different member.id."},
    {Error::eligible_leaders_not_available, "Eligible topic partition leaders are not available."},
    {Error::election_not_needed, "Leader election not needed for topic partition."},
    {Error::no_reassignment_in_progress, "No partition reassignment is in progress."},
    {Error::group_subscribed_to_topic, "Deleting offsets of a topic is forbidden while the "
                                       "consumer group is actively subscribed to it."},
    {Error::invalid_record,
     "This record has failed the validation on broker and hence will be rejected."},
    {Error::unstable_offset_commit, "There are unstable offsets that need to be cleared."},
    {Error::producer_fenced,
     "There is a newer producer with the same transactionalId which fences the current one."},
    {Error::resource_not_found, "A request illegally referred to a resource that does not exist."},
    {Error::inconsistent_voter_set, "Indicates that the either the sender or recipient of a "
                                    "voter-only request is not one of the expected voters."},
    {Error::invalid_update_version, "The given update version was invalid."},
    {Error::feature_update_failed,
     "Unable to update finalized features due to an unexpected server error."},
    {Error::snapshot_not_found, "Requested snapshot was not found."},
    {Error::position_out_of_range, "Requested position is not greater than or equal to zero, and "
                                   "less than the size of the snapshot."},
    {Error::unknown_topic_id, "This server does not host this topic ID."},
    {Error::duplicate_broker_registration, "This broker ID is already in use."},
    {Error::broker_id_not_registered, "The given broker ID was not registered."},
    {Error::inconsistent_topic_id, "The log's topic ID did not match the topic ID in the request."},
    {Error::inconsistent_cluster_id,
     "The clusterId in the request does not match that found on the server."},
    {Error::transactional_id_not_found, "The transactionalId could not be found."},
    {Error::fetch_session_topic_id_error,
     "The fetch session encountered inconsistent topic ID usage."},
    {Error::ineligible_replica, "The new ISR contains at least one ineligible replica."},
    {Error::new_leader_elected, "The AlterPartition request successfully updated the partition "
                                "state but the leader has changed."},
    {Error::fenced_member_epoch, "The member epoch is fenced by the group coordinator. The member "
                                 "must abandon all its partitions and rejoin."},
    {Error::unreleased_instance_id, "The instance ID is still used by another member in the "
                                    "consumer group. That member must leave first."},
    {Error::unsupported_assignor,
     "The assignor or its version range is not supported by the consumer group."},
    {Error::stale_member_epoch, "The member epoch is stale. The member must retry after receiving "
                                "its updated member epoch via the ConsumerGroupHeartbeat API."},
    {Error::mismatched_endpoint_type, "The request was sent to an endpoint of the wrong type."},
    {Error::unsupported_endpoint_type, "This endpoint type is not supported yet."},
    {Error::invalid_registration,
     "The controller has considered the broker registration to be invalid."},
    {Error::transaction_abortable,
     "The server encountered an error with the transaction. The client can abort the transaction "
     "to continue using this transactional ID."},
    {Error::invalid_record_state,
     "The record state is invalid. The acknowledgement of delivery could not be completed."},
    {Error::fenced_state_epoch, "The share coordinator rejected the request because the "
                                "share-group state epoch did not match."},
    {Error::invalid_voter_key, "The voter key doesn't match the receiving replica's key."},
    {Error::duplicate_voter, "The voter is already part of the set of voters."},
    {Error::voter_not_found, "The voter is not part of the set of voters."},
    {Error::invalid_regular_expression, "The regular expression is not valid."},
    {Error::rebootstrap_required,
     "Client metadata is stale. The client should rebootstrap to obtain new metadata."},
};

std::string default_message(Error error)
{
    for (auto const& entry : default_error_messages)
        if (entry.error == error)
            return entry.text;
    return to_string(error);  // Kafka's message for NONE is its name.
}

}  // namespace odradek::kafka::serving
