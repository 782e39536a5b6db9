#include "tools/cli/real/verdict/transaction_facts.h"

#include <utility>

#include <nlohmann/json.hpp>

#include "model/base/record_bytes/coordinator_messages.h"

namespace odradek::cli {

std::vector<kafka::Observation> TransactionFacts::state_changes_in(kafka::BrokerId coordinator,
                                                                   std::int32_t partition,
                                                                   kafka::BatchInFile const& batch)
{
    std::vector<kafka::Observation> observations;
    if (batch.control())
        return observations;
    for (kafka::RecordInFile const& record : kafka::read_records(batch).records) {
        kafka::CoordinatorRecordInFile const in_file = kafka::read_coordinator_record(
            kafka::CoordinatorTopic::transaction_state, record.key.value_or(""), record.value);
        if (!in_file.known || in_file.problem)
            continue;
        auto const id = nlohmann::json::parse(in_file.key).at("transactionalId").get<std::string>();
        if (!in_file.value) {
            latest_state_by_id_.erase(id);
            continue;
        }
        auto const value = nlohmann::json::parse(*in_file.value);
        kafka::TransactionStateChanged event;
        event.broker = coordinator;
        event.state_partition = partition;
        event.coordinator_epoch = batch.leader_epoch;
        event.transactional_id = id;
        event.to = static_cast<kafka::TransactionState>(value.at("transactionStatus").get<int>());
        event.producer_id = kafka::ProducerId{value.at("producerId").get<std::int64_t>()};
        event.producer_epoch = value.at("producerEpoch").get<std::int16_t>();
        for (auto const& topic : value.at("transactionPartitions"))
            event.partitions += topic.at("partitionIds").size();
        auto const [known, is_new] = latest_state_by_id_.try_emplace(id, event);
        if (!is_new)
            event.from = std::exchange(known->second, event).to;
        observations.emplace_back(std::move(event));
    }
    return observations;
}

std::optional<kafka::Observation> TransactionFacts::observe(kafka::Observation const& observation)
{
    if (auto const* ready = get_if<kafka::TransactionalProducerReady>(&observation)) {
        id_by_client_[ready->client] = ready->transactional_id;
        epochs_[ready->client] = ready->producer_epoch;
    } else if (auto const* allocated = get_if<kafka::ProducerIdAllocated>(&observation)) {
        epochs_[allocated->client] = allocated->producer_epoch;
    }
    auto const* ended = get_if<kafka::TransactionEnded>(&observation);
    if (ended == nullptr || ended->error == kafka::Error::none)
        return std::nullopt;
    auto const id = id_by_client_.find(ended->client);
    auto const known = id == id_by_client_.end() ? latest_state_by_id_.end()
                                                 : latest_state_by_id_.find(id->second);
    if (known == latest_state_by_id_.end())
        return std::nullopt;
    kafka::TransactionStateChanged const& last = known->second;
    return kafka::EndRefused{last.broker,      last.coordinator_epoch, id->second,
                             last.producer_id, epochs_[ended->client], ended->error};
}

}  // namespace odradek::cli
