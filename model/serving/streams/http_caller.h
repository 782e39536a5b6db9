// One client of an HTTP workload. It makes calls at a fixed rate, each on a new connection and
// without retries, and reports their outcomes to the flows.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/serving/application/flows/http_call.h"
#include "model/serving/application/flows/input_history.h"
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
    // Makes this many more calls. `rotation` shifts the order of the servers, so that the inputs
    // that a program rejects do not always meet the same instance.
    void resume(ProgramContext const& context, std::uint64_t calls, std::uint64_t rotation);
    void abandon_calls(ProgramContext const& context);

    bool is_busy() const { return !calls_.empty() || next_call_ != sim::Instant::never(); }
    bool has_called() const { return !history_.inputs.empty(); }
    bool has_succeeded() const { return history_.counts().succeeded() != 0; }
    bool has_client_error() const { return has_client_error_; }  // A 4xx response.
    bool was_served_by(std::string const& instance, sim::Instant since) const;
    InputHistory const& history() const { return history_; }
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
    bool has_wakeup_{false};                   // For the next call.
    std::optional<std::uint64_t> call_limit_;  // Set by resume().
    std::uint64_t rotation_{0};
    std::map<ConnectionId, OpenCall> calls_;
    InputHistory history_;
    bool has_client_error_{false};
    std::string first_failure_;
    bool first_failure_has_response_{false};
};

// One for each workload.
std::vector<InputHistory> call_histories(std::vector<HttpCaller> const& callers);

}  // namespace odradek::kafka::wire
