// One client of an HTTP workload. It makes calls at a fixed rate, each on a new connection and
// without retries, and reports their outcomes to the flows.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "model/serving/application/flows/http_call.h"
#include "model/serving/programs/program_context.h"

namespace odradek::kafka::wire {

class HttpCaller {
public:
    struct Server {
        std::uint32_t client{0};  // An index into Cluster::clients().
        std::uint16_t port{0};
    };

    HttpCaller(Situation const& cluster, std::uint32_t client, std::int32_t index_in_workload);

    std::string const& target() const { return spec_->target; }
    // `servers` are the target's instances that listen now. The first call waits for one.
    void advance(ProgramContext const& context, std::vector<Server> const& servers);
    // Ignores the streams of other callers.
    void on_stream_output(ProgramContext const& context, ExternalOutput const& output);
    void stop() { next_call_ = sim::Instant::never(); }
    void abandon_calls(ProgramContext const& context);

    bool has_open_calls() const { return !calls_.empty(); }
    bool has_succeeded() const { return successes_ != 0; }
    std::string failure_text() const;  // Says why no call has succeeded.
    void add_notices(std::vector<Notice>& notices) const;

private:
    struct OpenCall {
        HttpCall call;
        sim::Instant deadline;
        std::string received{};
    };

    HttpCall next_call(ProgramContext const& context);
    void send(ProgramContext const& context, HttpCall call, Server server);
    void end_call(ProgramContext const& context, ConnectionId stream, std::string outcome);
    void report(ProgramContext const& context, HttpCall const& call);

    std::uint32_t client_;
    NodeId node_;
    std::string name_;
    Workload const* workload_;  // In the scenario, which copies of the cluster share.
    HttpSpec const* spec_;
    TemplateBinding ids_;
    sim::Instant next_call_;
    bool has_wakeup_{false};  // For the next call.
    std::uint64_t call_count_{0};
    std::map<ConnectionId, OpenCall> calls_;
    std::uint64_t successes_{0};
    std::string first_failure_;
    bool first_failure_has_response_{false};
};

}  // namespace odradek::kafka::wire
