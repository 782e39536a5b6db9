// Reads the calls, lines, failures and writes of a probe (see probe.h) from its recording.
#include <algorithm>
#include <any>
#include <iterator>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "model/base/config/values.h"
#include "model/base/protocol/topic_uuid.h"
#include "model/base/record_bytes/batch_reader.h"
#include "model/cluster/situation.h"
#include "model/serving/formats/program_text.h"
#include "model/serving/streams/http_response.h"
#include "model/serving/wire/codec/frame.h"
#include "model/serving/wire/messages.h"
#include "tools/import/input/pattern.h"
#include "tools/programs/run/request_variables.h"
#include "tools/programs/starter/probe.h"
#include "tools/programs/starter/sequence_offsets.h"
#include "tools/programs/starter/text_fields.h"
#include "tools/serve/cluster/recorded_cluster.h"

namespace odradek::cli {

namespace {

void add_probed_call(std::string const& request, std::string const& received, Probe& probe)
{
    static importer::Pattern const header(R"(\n([\w.-]+):\x20([^\r]*))");
    ProbedCall call;
    std::size_t const end = request.find("\r\n\r\n");
    for (auto rest = std::string_view{request}.substr(0, end);
         auto const found = header.consume(rest);)
        call.fields[(*found)[1] == probe_header ? "key" : fmt::format("header:{}", (*found)[1])] =
            (*found)[2];
    if (!call.fields.contains("key"))
        return;
    call.fields["uuid"] = kafka::uuid_of_id(std::stoull(call.fields["key"]));
    auto const response = kafka::serving::parse_http_response(received, false, true);
    call.status = response.status;
    call.response = response.body;
    call.headers = response.headers;
    add_json_fields("json:", request.substr(end + 4), call.fields);
    add_json_fields("response:", call.response, call.fields);
    for (auto& [location, value] : call.fields)  // An ID may contain a secret.
        if (location.starts_with("response:"))
            value = fill_text_variables(value, probe.run.caller_values);
    add_json_fields("response:", call.response, call.texts);
    if (!parse_shallow_json(call.response).is_structured())
        call.texts["response:value"] = call.response;
    for (auto const& [name, value] : response.headers)
        if (kafka::lower(name) == "location")
            call.texts["response:header:location"] = value;
    probe.calls.push_back(std::move(call));
}

void add_response_texts(std::vector<ProbedCall>& calls)
{
    std::vector<ItemFields> texts;
    std::ranges::transform(calls, std::back_inserter(texts), &ProbedCall::texts);
    add_text_fields(texts);
    for (std::size_t i = 0; i < calls.size(); ++i)
        calls[i].texts = std::move(texts[i]);
}

// Records the user or database that PostgreSQL or MariaDB refused. MariaDB accepts every user.
void add_refused_login(std::string const& service, std::string_view bytes, Probe& probe)
{
    static importer::Pattern const user(R"re(\x00VFATAL\x00C28000\x00M[^"]*"([\w.-]+)")re");
    static importer::Pattern const database(
        R"re((?:\x00VFATAL\x00C3D000\x00M|\xff\x19\x04#42000)[^"']*["']([\w.-]+)["'])re");
    if (auto const name = user.find(bytes))
        probe.unknown_users.emplace(service, (*name)[1]);
    if (auto const name = database.find(bytes))
        probe.unknown_databases.emplace(service, (*name)[1]);
}

bool is_error_line(std::string const& line)
{
    static importer::Pattern const error(
        R"re(\b(?:ERROR|ERRO?|FATAL|SEVERE)\b|^(?i:error)\b|^[\w.]*(?:Error|Exception):)re"
        R"re(|(?i:(?:level|levelname|severity)"? [=:] "?(?:error|fatal|50)\b))re");
    return error.occurs_in(line);
}

std::size_t record_count(auto const& topic)
{
    std::size_t count = 0;
    for (auto const& partition : topic.partition_data)
        if (partition.records)
            if (auto const batch = kafka::BatchReader(partition.records->data).next())
                count += static_cast<std::size_t>(std::max<std::int64_t>(batch->count, 0));
    return count;
}

class ProbeRecordingReader {
public:
    ProbeRecordingReader(Probe& probe, StartMonitor const& starts)
        : probe_(probe), starts_(starts), scenario_(*probe.run.recorded)
    {
        kafka::Cluster cluster(probe.run.recorded, probe.run.record.seed);
        kafka::Situation const layout = cluster.situation();
        for (auto const& client : layout.roster.plans())
            workloads_.push_back(layout.workload(client));
        stop_time_ = cluster.heal_time();
        while (cluster.next_event_time() <= stop_time_ && cluster.step())  // For the topics' IDs.
            end_starter_if_interrupted();
        names_ = cluster.names();
        for (kafka::Workload const& workload : scenario_.workloads) {
            if (!workload.is_program())
                input_start_ = std::max(input_start_, sim::Instant{} + workload.start);
            if (std::holds_alternative<kafka::ProducerWorkload>(workload.is))
                probe_.writers.on_example_record();
            if (workload.http() != nullptr)
                receiver_ = workload.http()->target;
            if (workload.http() != nullptr && scenario_.application.start_calls.empty())
                logins_ = workload.http()->setup.size();
        }
    }

    void read()
    {
        for (std::uint64_t position = 0;
             auto const input = scenario_.external->recording->read(position);)
            add(*input);
        for (auto const& [connection, request] : probe_.run.caller_requests)
            add_probed_call(request, responses_[connection], probe_);
        add_response_texts(probe_.calls);
        probe_.failing_operations = operations_.finish();
        for (auto& [name, replica] : probe_.programs)
            if (std::string const first = first_replica(name); first != name) {
                std::ranges::copy(std::exchange(replica.lines, {}),
                                  std::back_inserter(probe_.programs.at(first).lines));
                replica.fetches = false;
                replica.replica_of = first;
            }
    }

private:
    void add(kafka::ExternalInput const& input)
    {
        using Kind = kafka::ExternalInput::Kind;
        end_starter_if_interrupted();
        if ((input.kind == Kind::open || input.kind == Kind::listening) &&
            started_.emplace(input.kind, input.client).second)
            probe_.last_start = input.time;
        if (input.kind == Kind::open) {
            kafka_clients_[input.connection] = workloads_.at(input.client).name;
        } else if (input.kind == Kind::frame) {
            add_kafka_request(input);
        } else if (input.kind == Kind::stream_open) {
            if (workloads_.at(input.client).name == sequence_program)
                return;
            stream_clients_[input.connection / 2] = workloads_.at(input.client).name;
            kafka::Workload const& server = workloads_.at(input.server);
            program(input).servers.insert(servers_[input.connection / 2] = server.name);
            operations_.on_open(input.connection, workloads_.at(input.client).name, server.name,
                                server.service() != nullptr ? server.service()->type
                                                            : kafka::ServiceSpec::Type::command);
        } else if (input.kind == Kind::stream_data) {
            add_stream_data(input);
        } else if (input.time >= stop_time_) {
            return;
        } else if (input.kind == Kind::program_exit && input.status != 0) {
            on_failure(input);
        } else if ((input.kind == Kind::stdout_line || input.kind == Kind::stderr_line) &&
                   program(input).failure.empty()) {
            program(input).lines.push_back(kafka::serving::without_ansi_sequences(input.bytes));
            program(input).last_lines.push_back(program(input).lines.back());
            if (input.time >= input_start_ && workloads_.at(input.client).service() == nullptr)
                count_error(input, program(input).lines.back());
        }
    }

    void count_error(kafka::ExternalInput const& input, std::string const& line)
    {
        using namespace sim::literals;
        // Our choices: the probe's 15 s of inputs with a margin, and a later period without inputs.
        constexpr sim::Duration input_time = 18_s;
        constexpr sim::Duration quiet_start = 40_s;
        sim::Duration const time = input.time - input_start_;
        if (!is_error_line(line))
            return;
        ProbedProgram& first = probe_.programs[first_replica(workloads_.at(input.client).name)];
        if (time < input_time && ++first.input_errors == 1)
            first.input_error = line;
        else if (time >= quiet_start && time < quiet_start + input_time)
            --first.input_errors;
    }

    void add_write(ProbedWriteKey const& key, std::size_t count, kafka::ExternalInput const& input)
    {
        constexpr std::size_t max_bytes = 65536;
        if (input.time < input_start_ || input.time >= stop_time_)
            return;
        ProbedWrite& write = probe_.writes[key];
        write.count += count;
        write.last = input.time - input_start_;
        write.bytes.append(input.bytes, 0, max_bytes - write.bytes.size());
    }

    // The first program with the same command and groups. They share their work, so it stands for
    // all.
    std::string first_replica(std::string const& name) const
    {
        auto const identity = [&](std::string const& workload_name) {
            auto const& process = std::get<kafka::ExternalWorkload>(
                std::ranges::find(workloads_, workload_name, &kafka::Workload::name)->is);
            return std::tie(groups_.at(workload_name), process.command, process.directory);
        };
        for (auto const& [other, groups] : groups_)
            if (groups_.contains(name) && identity(other) == identity(name))
                return other;
        return name;
    }

    void add_kafka_request(kafka::ExternalInput const& input)
    {
        namespace serving = kafka::serving;
        std::string const& client = kafka_clients_.at(input.connection);
        std::any const body = serving::decode_request(input.bytes, scenario_.run.kafka).body;
        auto const* const produce = std::any_cast<serving::ProduceRequest>(&body);
        probe_.programs[client].produces |= produce != nullptr;
        probe_.programs[client].fetches |=
            std::any_cast<serving::FetchRequest>(&body) != nullptr ||
            std::any_cast<serving::ShareFetchRequest>(&body) != nullptr;
        if (auto const* const join = std::any_cast<serving::JoinGroupRequest>(&body))
            groups_[client].insert(join->group_id);
        if (auto const* const join = std::any_cast<serving::ConsumerGroupHeartbeatRequest>(&body))
            groups_[client].insert(join->group_id);
        probe_.programs[client].fetches |= groups_.contains(client);
        if (auto const* const hello = std::any_cast<serving::ApiVersionsRequest>(&body))
            probe_.has_java_client |= hello->client_software_name == "apache-kafka-java";
        if (auto const* const creation = std::any_cast<serving::CreateTopicsRequest>(&body))
            for (auto const& topic : creation->topics)
                probe_.requested_partitions.emplace(topic.name, topic.num_partitions);
        if (produce == nullptr)
            return;
        probe_.produce_times.push_back(input.time);
        std::set<std::string> topics;
        for (auto const& topic : produce->topic_data) {
            auto const id = kafka::topic_of_uuid(topic.topic_id);
            std::string const name = id ? names_.topic(*id) : topic.name;
            topics.insert(name);
            add_write({first_replica(client), serving::produce_operation_name(name), ""},
                      record_count(topic), input);
        }
        probe_.programs[client].written_topics.insert(topics.begin(), topics.end());
        if (input.time >= input_start_)
            probe_.writers.on_produce(first_replica(client), topics, input.time);
    }

    // A stream has two consecutive connection IDs: even for the client, and odd for the server.
    void add_stream_data(kafka::ExternalInput const& input)
    {
        if (input.connection >= kafka::first_simulated_stream) {
            bool const is_new = responses_[input.connection].empty();
            responses_[input.connection] += input.bytes;
            if (!probe_.run.caller_requests.contains(input.connection) || input.time < input_start_)
                return;
            probe_.writers.on_response(first_replica(receiver_), input.time);
            if (is_new && logins_ != 0) {  // The work of a login belongs to no input.
                --logins_;
                probe_.writes.clear();
            }
            return;
        }
        std::string const& server = servers_[input.connection / 2];
        std::string const& client = stream_clients_[input.connection / 2];
        if (client.empty())
            return;
        add_refused_login(server, input.bytes, probe_);
        for (auto const& operation : operations_.on_data(input.connection, input.bytes))
            if (has_effect(operation.kind))
                add_write({first_replica(client), operation.name, operation.form}, 1, input);
        if (input.connection % 2 == 0)
            probe_.writers.find_cleanups(server, input.bytes);
        if (input.connection % 2 == 0 && input.time >= input_start_)
            probe_.writers.on_statement(first_replica(client), server, input.bytes, input.time);
    }

    // Records that a program has failed. One with a restart policy may fail at first, because it
    // may rely on restarts to wait for another program.
    void on_failure(kafka::ExternalInput const& input)
    {
        std::erase_if(started_, [&](auto const& use) { return use.second == input.client; });
        bool const restarts =
            std::get<kafka::ExternalWorkload>(workloads_.at(input.client).is).restarts_on_failure();
        if (restarts && (++failures_[input.client] == 1 || starts_.is_up(input.client)))
            return program(input).last_lines.clear();
        program(input).failure = kafka::serving::exit_status_text(input.status);
        if (!restarts)
            stop_time_ = input.time;  // The other programs are stopped now.
    }

    ProbedProgram& program(kafka::ExternalInput const& input)
    {
        return probe_.programs[workloads_.at(input.client).name];
    }

    Probe& probe_;
    StartMonitor const& starts_;
    kafka::Scenario const& scenario_;
    std::vector<kafka::Workload> workloads_;               // By client index.
    std::map<std::string, std::set<std::string>> groups_;  // The consumer groups of each program.
    kafka::Names names_;
    FailingOperations operations_;
    std::string receiver_;   // The program that receives the HTTP calls.
    std::size_t logins_{0};  // Those without a response so far.
    sim::Instant input_start_;
    sim::Instant stop_time_;
    std::set<std::pair<kafka::ExternalInput::Kind, std::uint32_t>> started_;
    std::map<std::uint32_t, int> failures_;
    std::map<kafka::ConnectionId, std::string> kafka_clients_;
    std::map<kafka::ConnectionId, std::string> stream_clients_;
    std::map<kafka::ConnectionId, std::string> servers_;  // The server's name, by stream.
    std::map<kafka::ConnectionId, std::string> responses_;
};

}  // namespace

std::int64_t produced_record_count(std::string const& request, kafka::Scenario const& scenario)
{
    std::any const body = kafka::serving::decode_request(request, scenario.run.kafka).body;
    std::int64_t count = 0;
    if (auto const* const produce = std::any_cast<kafka::serving::ProduceRequest>(&body))
        for (auto const& topic : produce->topic_data)
            count += static_cast<std::int64_t>(record_count(topic));
    return count;
}

void read_probe_recording(Probe& probe, StartMonitor const& starts)
{
    ProbeRecordingReader(probe, starts).read();
}

}  // namespace odradek::cli
