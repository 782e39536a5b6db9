#include "model/serving/gateway/request_intake.h"

#include <utility>

#include "model/base/messages/fetch.h"
#include "model/base/messages/produce.h"
#include "model/base/protocol/topic_uuid.h"
#include "model/serving/application/flows/id_location.h"
#include "model/serving/formats/program_text.h"
#include "model/serving/wire/messages.h"

namespace odradek::kafka::serving {

// Newer versions identify a topic by ID instead of by name.
static std::string const& requested_topic(std::string const& name, Uuid id, Names const& names)
{
    if (name.empty())
        for (std::uint32_t i = 0; i < names.topics().size(); ++i)
            if (uuid_of(TopicId{i}) == id)
                return names.topics()[i];
    return name;
}

void observe_request(RequestPayload& request, ClientObserver& observer,
                     ClientObserver::Context const& context)
{
    observer.on_received(context, request.frame.body);
    auto* const produce = std::any_cast<ProduceRequest>(&request.frame.body);
    if (produce == nullptr)
        return;
    std::uint64_t budget = request.setup->max_decompressed_bytes;
    for (auto& topic : produce->topic_data) {
        std::string const name = requested_topic(topic.name, topic.topic_id, context.names);
        for (auto& partition : topic.partition_data) {
            ClientBatch& parsed = request.batches.emplace_back(parse_client_batch(
                partition.records ? std::move(partition.records->data) : std::string{},
                request.frame.version, budget));
            observer.identify(context, name, partition.index, produce->acks, parsed);
        }
    }
}

void add_cost_equivalent(RequestPayload& request, Names const& names)
{
    if (auto const* const produce = std::any_cast<ProduceRequest>(&request.frame.body)) {
        kafka::ProduceRequest equivalent;
        equivalent.acks = produce->acks;
        auto parsed = request.batches.begin();
        for (auto const& topic : produce->topic_data) {
            TopicId const id = names.topic_id(requested_topic(topic.name, topic.topic_id, names));
            for (auto const& partition : topic.partition_data)
                if (BatchRef const& batch = (parsed++)->batch)
                    equivalent.partitions.push_back({{id, partition.index}, batch});
        }
        request.equivalent = std::move(equivalent);
    } else if (auto const* const fetch = std::any_cast<FetchRequest>(&request.frame.body)) {
        kafka::FetchRequest equivalent;
        for (auto const& topic : fetch->topics)
            equivalent.partitions.resize(equivalent.partitions.size() + topic.partitions.size());
        request.equivalent = std::move(equivalent);
    }
}

std::vector<std::string> topics_of(RequestPayload const& request, Names const& names)
{
    std::vector<std::string> topics;
    if (auto const* const produce = std::any_cast<ProduceRequest>(&request.frame.body))
        for (auto const& topic : produce->topic_data)
            topics.push_back(requested_topic(topic.name, topic.topic_id, names));
    return topics;
}

static void add_sent_records(ProgramOperation& send, RecordBatch const& batch)
{
    if (batch.transactional)
        send.role = ProgramOperation::TransactionRole::member;
    for (RecordInFile const& record : producer_records(*batch.stamped(Offset{0}, Epoch{0})))
        send.contents.push_back(content_hash(record.key.value_or("") + record.value.value_or("")));
}

ProgramOperation send_operation(std::string const& topic, RecordBatch const& batch)
{
    ProgramOperation send{.name = produce_operation_name(topic), .contents = {}};
    add_sent_records(send, batch);
    return send;
}

ProgramOperations operations_of(RequestPayload const& request, Names const& names,
                                bool with_records)
{
    using Role = ProgramOperation::TransactionRole;
    using Kind = ProgramOperation::Kind;
    std::any const& body = request.frame.body;
    ProgramOperations found;
    if (auto const* const produce = std::any_cast<ProduceRequest>(&body)) {
        std::size_t batch = 0;
        for (auto const& topic : produce->topic_data) {
            found.push_back(
                {.name = produce_operation_name(requested_topic(topic.name, topic.topic_id, names)),
                 .kind = produce->acks == 0 ? Kind::unacknowledged_produce : Kind::produce,
                 .contents = {}});
            for (std::size_t i = 0; with_records && i < topic.partition_data.size(); ++i, ++batch)
                if (batch < request.batches.size() && request.batches[batch].batch)
                    add_sent_records(found.back(), *request.batches[batch].batch);
        }
    } else if (auto const* const commit = std::any_cast<OffsetCommitRequest>(&body)) {
        found.push_back({"commit " + printable_line(commit->group_id, SIZE_MAX), Kind::commit});
    } else if (std::any_cast<TxnOffsetCommitRequest>(&body) != nullptr) {
        found.push_back(
            {.name = "add offsets to transaction", .kind = Kind::commit, .role = Role::member});
    } else if (auto const* const end = std::any_cast<EndTxnRequest>(&body)) {
        found.push_back({.name = end->committed ? "commit transaction" : "abort transaction",
                         .kind = Kind::commit,
                         .role = end->committed ? Role::commit : Role::abort});
    } else if (std::any_cast<ShareAcknowledgeRequest>(&body) != nullptr) {
        found.push_back({"acknowledge records", Kind::commit});
    }
    found.push_back({kafka_connection_name, Kind::kafka_connection});
    return found;
}

}  // namespace odradek::kafka::serving
