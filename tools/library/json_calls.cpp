#include "tools/library/json_calls.h"

#include <stdexcept>
#include <utility>

#include <nlohmann/json.hpp>

#include "model/base/text/encodings.h"
#include "tools/library/client_calls.h"
#include "tools/library/simulation_state.h"

namespace odradek {

namespace {

using nlohmann::json;

json encoded_bytes(std::optional<std::string> const& bytes)
{
    return bytes ? json(kafka::base64(*bytes)) : json();
}

json partitions_json(Partitions const& partitions)
{
    json all = json::array();
    for (TopicPartition const& partition : partitions)
        all.push_back({partition.topic, partition.partition});
    return all;
}

RebalanceListener remote_listener(RemoteCall const& remote)
{
    auto const function = [&](char const* method) {
        return [remote, method](Consumer const& consumer, Partitions const& partitions) {
            json const reply = remote({{"listener", consumer.name()},
                                       {"method", method},
                                       {"partitions", partitions_json(partitions)}});
            if (reply.contains("error"))
                throw std::runtime_error(reply["error"].get<std::string>());
        };
    };
    return {function("on_partitions_revoked"), function("on_partitions_assigned"),
            function("on_partitions_lost")};
}

json exception_json(KafkaError const& error)
{
    return {{"message", error.what()},      {"name", error.name},           {"cause", error.cause},
            {"retriable", error.retriable}, {"abortable", error.abortable}, {"fatal", error.fatal}};
}

json awaited_outcome(ClientCalls& calls, std::size_t number, json const& until)
{
    json result{{"call", number}};
    if (until.is_null())
        return result;
    bool const is_whole = until == "done";
    if (auto const error = calls.wait(number, is_whole ? ClientCalls::Until::done
                                                       : ClientCalls::Until::returned)) {
        result["exception"] = exception_json(*error);
        return result;
    }
    if (!is_whole)
        return result;
    for (auto const& [partition, offset] : calls.offsets(number))
        result["offsets"].push_back({partition.topic, partition.partition, offset});
    for (ConsumerRecord const& record : calls.records(number)) {
        json headers = json::array();
        for (RecordHeader const& header : record.headers)
            headers.push_back(json::array({header.key, encoded_bytes(header.value)}));
        result["records"].push_back({record.topic, record.partition, record.offset,
                                     encoded_bytes(record.key), encoded_bytes(record.value),
                                     std::move(headers), record.timestamp_ms, record.id});
    }
    return result;
}

json make_call(ClientCalls& calls, json const& request, RemoteCall const& remote)
{
    std::string problem;
    std::optional<kafka::CallDetails> details =
        kafka::read_call(request.at("text").get<std::string>(), problem);
    if (!details)
        throw SimulationError(request.at("method").get<std::string>() + ": " + problem);
    auto listener = details->has_listener ? std::optional{remote_listener(remote)} : std::nullopt;
    return awaited_outcome(
        calls, calls.call(request.at("client"), std::move(*details), std::move(listener)),
        request.at("until"));
}

}  // namespace

bool is_client_request(std::string const& op) { return op.starts_with("client_"); }

json perform_client_request(Simulation& simulation, std::string const& op, json const& request,
                            RemoteCall const& remote)
{
    ClientCalls& calls = LibraryAccess::state(simulation).calls();
    if (op == "client_wait")
        return awaited_outcome(calls, request.at("call"), "done");
    if (op == "client_done")
        return calls.is_done(request.at("call"));
    auto const name = request.at("client").get<std::string>();
    try {
        if (op == "client_call")
            return make_call(calls, request, remote);
        if (op == "client_assignment")
            return partitions_json(calls.assignment(name, request.at("paused")));
        if (op == "client_group") {
            GroupMetadata const group = calls.group_metadata(name);
            return {group.group_id, group.generation_id, group.member_id, group.group_instance_id};
        }
    } catch (KafkaError const& error) {
        return {{"exception", exception_json(error)}};
    }
    json const& config = request.at("config");
    calls.client(op == "client_producer" ? ClientCalls::Role::producer
                                         : ClientCalls::Role::consumer,
                 name, config.is_null() ? std::nullopt : std::optional{config.get<ClientConfig>()},
                 request.at("library") == "java" ? ClientLibrary::java : ClientLibrary::librdkafka);
    return nullptr;
}

}  // namespace odradek
