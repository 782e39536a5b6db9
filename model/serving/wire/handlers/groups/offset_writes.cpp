// OffsetCommit, TxnOffsetCommit and OffsetDelete. Source: KafkaApis, GroupCoordinatorService,
// OffsetMetadataManager.
#include <map>

#include "model/base/messages/groups/offset_fetch.h"
#include "model/kafka/metadata/image.h"
#include "model/serving/wire/handlers/groups/group_call.h"

namespace odradek::kafka::serving {

namespace {

enum class OffsetTopicKey : std::uint8_t { name, id };

// Separates the unknown and denied partitions of a request from those that go to the coordinator,
// and merges the errors of both in Kafka's order: unknown partitions first.
template <class Response>
class OffsetResponseBuilder {
public:
    // Calls `accept(TopicPartition, wire partition)` for each known partition.
    template <class Topics, class Accept>
    OffsetResponseBuilder(Call const& call, Topics const& topics, OffsetTopicKey key, Accept accept)
    {
        bool const by_id = key == OffsetTopicKey::id;
        for (auto const& topic : topics) {
            Topic known{.name = topic.name};
            if constexpr (has_ids)
                known.topic_id = topic.topic_id;
            Topic unknown = known;
            auto const name = by_id ? call.topic_name(uuid_in(known)) : topic.name;
            Error error =
                name ? call.authorize_topic(AclOperation::read, *name) : Error::unknown_topic_id;
            auto const id = name && error == Error::none ? call.topic_id(*name) : std::nullopt;
            if (error == Error::none)
                error = Error::unknown_topic_or_partition;
            for (auto const& partition : topic.partitions) {
                std::int32_t const index = partition.partition_index;
                if (id && call.image().partition({*id, index}) != nullptr) {
                    known.partitions.push_back({index});
                    accepted_.push_back({*id, index});
                    accept(accepted_.back(), partition);
                } else {
                    unknown.partitions.push_back({index, error});
                }
            }
            if (!id || !unknown.partitions.empty())
                merge(unknown);
            if (!known.partitions.empty())
                known_.push_back(std::move(known));
        }
    }

    std::vector<TopicPartition> const& accepted() const { return accepted_; }

    // `error_of(i)` returns the error of accepted()[i].
    template <class ErrorOf>
    void respond(Call& call, ErrorOf error_of)
    {
        std::size_t next = 0;
        for (Topic& topic : known_)
            for (auto& partition : topic.partitions)
                partition.error_code = error_of(next++);
        if (response_.topics.empty())
            response_.topics = std::move(known_);
        else
            for (Topic const& topic : known_)
                merge(topic);
        call.respond(std::move(response_));
    }
    void respond(Call& call, Error error)
    {
        respond(call, [error](std::size_t) { return error; });
    }

private:
    using Topic = typename decltype(Response::topics)::value_type;
    static constexpr bool has_ids = !std::is_same_v<Response, OffsetDeleteResponse>;

    static Uuid uuid_in([[maybe_unused]] Topic const& topic)
    {
        if constexpr (has_ids)
            return topic.topic_id;
        else
            return {};
    }
    void merge(Topic const& topic)
    {
        auto const [entry, is_new] =
            positions_.try_emplace({topic.name, uuid_in(topic)}, response_.topics.size());
        if (is_new)
            return response_.topics.push_back(topic);
        auto& partitions = response_.topics[entry->second].partitions;
        partitions.insert(partitions.end(), topic.partitions.begin(), topic.partitions.end());
    }

    Response response_;
    std::map<std::pair<std::string, Uuid>, std::size_t> positions_;
    std::vector<Topic> known_;
    std::vector<TopicPartition> accepted_;
};

template <class Commit, class Request>
Commit commit_without_offsets(Request const& request)
{
    Commit commit;
    commit.group = request.group_id;
    commit.generation = request.generation_id_or_member_epoch;
    commit.member_id = request.member_id;
    commit.instance_id = request.group_instance_id.value_or("");
    return commit;
}

template <class WirePartition>
OffsetCommitPartition offset_to_commit(TopicPartition id, WirePartition const& partition)
{
    return {id, Offset{partition.committed_offset}, Epoch{partition.committed_leader_epoch},
            partition.committed_metadata.value_or("")};
}

// A client's time, limited to the years 1970 to 2255 so that its nanoseconds cannot overflow.
Instant bounded_commit_time(Instant base, std::int64_t milliseconds)
{
    constexpr std::int64_t latest_ms = 9'000'000'000'000;
    return {(base.ms() + std::clamp(milliseconds, -base.ms(), latest_ms - base.ms())) * 1'000'000};
}

Error offset_commit_error(Call const& call, Error error)
{
    bool const legacy = groups::uses_legacy_coordinator(call);
    if (error == Error::group_id_not_found && (call.version() < 9 || legacy))
        return Error::illegal_generation;
    return error == Error::unknown_server_error && legacy ? Error::invalid_commit_offset_size
                                                          : error;
}

Error txn_offset_commit_error(Call const& call, Error error)
{
    switch (error) {
    case Error::coordinator_load_in_progress:  // KAFKA-7296
        return call.version() < 2 ? Error::coordinator_not_available : error;
    case Error::transaction_abortable:  // KIP-890
        return call.version() < 4 ? Error::invalid_txn_state : error;
    case Error::group_id_not_found:  // KIP-1319
    case Error::stale_member_epoch:
        return call.version() < 6 ? Error::illegal_generation : error;
    default:
        return offset_commit_error(call, error);
    }
}

// A request may repeat a partition: some applications commit an entry for each record, and the last
// one applies. Each entry costs a copy of the group and member IDs (`id_bytes`), so repetitions are
// refused, but only in a huge request.
bool has_excessive_offset_entries(Call& call, std::vector<TopicPartition> const& entries,
                                  std::size_t id_bytes)
{
    constexpr std::size_t max_entries = 20'000;
    constexpr std::size_t max_copied_bytes = 16 << 20;
    return (entries.size() > max_entries || entries.size() * id_bytes > max_copied_bytes) &&
           groups::repeats_too_often(call, entries);
}

template <class Commit, class Response>
void submit_offset_commit(Call& call, Commit commit, OffsetResponseBuilder<Response> builder,
                          Error (*for_version)(Call const&, Error))
{
    if (builder.accepted().empty())
        return builder.respond(call, Error::none);
    if (has_excessive_offset_entries(call, builder.accepted(),
                                     commit.group.size() + commit.member_id.size()))
        return;
    call.ask(std::move(commit), [pending = std::move(builder),
                                 for_version](Call& resumed, auto const& result) mutable {
        pending.respond(resumed, [&](std::size_t i) {
            return for_version(resumed, result.partitions[i].error);
        });
    });
}

}  // namespace

void handle(Call& call, OffsetCommitRequest const& request)
{
    if (groups::needs_zookeeper_offsets(call))
        return;
    auto commit = commit_without_offsets<kafka::OffsetCommitRequest>(request);
    commit.version = {call.version()};
    Instant const now = call.env().wall;
    if (request.retention_time_ms != -1)
        commit.expires_at.value = bounded_commit_time(now, request.retention_time_ms);
    auto const accept = [&](TopicPartition id, auto const& partition) {
        commit.partitions.push_back(offset_to_commit(id, partition));
        if (partition.commit_timestamp != -1) {
            commit.commit_times.value.resize(commit.partitions.size(), now);
            commit.commit_times.value.back() = bounded_commit_time({}, partition.commit_timestamp);
        }
    };
    OffsetResponseBuilder<OffsetCommitResponse> builder(
        call, request.topics, call.version() >= 10 ? OffsetTopicKey::id : OffsetTopicKey::name,
        accept);
    if (!commit.commit_times.value.empty())
        commit.commit_times.value.resize(commit.partitions.size(), now);
    if (call.version() == 0)
        return builder.respond(call, Error::unsupported_version);
    submit_offset_commit(call, std::move(commit), std::move(builder), offset_commit_error);
}

void handle(Call& call, TxnOffsetCommitRequest const& request)
{
    auto commit = commit_without_offsets<kafka::TxnOffsetCommitRequest>(request);
    commit.transactional_id = request.transactional_id;
    commit.producer_id = ProducerId{request.producer_id};
    commit.producer_epoch = request.producer_epoch;
    commit.adds_partition = call.version() >= 5;
    OffsetResponseBuilder<TxnOffsetCommitResponse> builder(
        call, request.topics, call.version() >= 6 ? OffsetTopicKey::id : OffsetTopicKey::name,
        [&commit](TopicPartition id, auto const& partition) {
            commit.partitions.push_back(offset_to_commit(id, partition));
        });
    if (request.group_id.empty())
        return builder.respond(call, Error::invalid_group_id);
    // The group coordinator would write a commit without a producer outside of any transaction.
    if (request.producer_id < 0)
        return builder.respond(call, Error::invalid_producer_id_mapping);
    if (request.producer_epoch < 0)
        return builder.respond(call, Error::invalid_producer_epoch);
    submit_offset_commit(call, std::move(commit), std::move(builder), txn_offset_commit_error);
}

void handle(Call& call, OffsetDeleteRequest const& request)
{
    if (request.group_id.empty())
        return call.respond(OffsetDeleteResponse{Error::invalid_group_id});
    OffsetResponseBuilder<OffsetDeleteResponse> builder(call, request.topics, OffsetTopicKey::name,
                                                        [](TopicPartition, auto const&) {});
    if (has_excessive_offset_entries(call, builder.accepted(), request.group_id.size()))
        return;
    call.ask(kafka::OffsetDeleteRequest{request.group_id, builder.accepted()},
             [builder](Call& resumed, kafka::OffsetDeleteResponse const& result) mutable {
                 // The simulated coordinator reports a failed write for each partition, but Kafka
                 // reports it for the whole request.
                 Error failure = result.error;
                 for (auto const& [partition, error] : result.partitions)
                     if (error != Error::none && error != Error::group_subscribed_to_topic &&
                         error != Error::unknown_topic_or_partition)
                         failure = error;
                 if (failure != Error::none)
                     return resumed.respond(OffsetDeleteResponse{failure});
                 builder.respond(resumed,
                                 [&result](std::size_t i) { return result.partitions[i].error; });
             });
}

}  // namespace odradek::kafka::serving
