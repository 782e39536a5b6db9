// One client of an HTTP workload. It makes calls at a fixed rate, and records their outcomes for
// the end-to-end delivery checks (see FlowChecker). A call is a sequence of steps, and each request
// has a new connection.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/serving/application/flows/http_call.h"
#include "model/serving/application/flows/input_history.h"
#include "model/serving/programs/http_step.h"
#include "model/serving/programs/program_context.h"

namespace odradek::kafka::serving {

class HttpCaller {
public:
    struct Server {
        std::uint32_t client{0};  // An index into Cluster::clients().
        std::uint16_t port{0};
    };
    using Servers = std::map<std::string, std::vector<Server>>;  // The ready servers, by workload.

    HttpCaller(Situation const& cluster, std::uint32_t client, std::int32_t index_in_workload);

    std::string const& target() const { return spec_->target; }
    // Starts and continues the calls that are due. The first call waits until each target program
    // has a ready server.
    void advance(ProgramContext const& context, Servers const& servers);
    // Ignores the streams of other callers.
    void on_stream_output(ProgramContext const& context, ExternalOutput const& output);
    void stop() { next_call_ = sim::Instant::never(); }
    // Makes this many more calls. `rotation` shifts the order of the servers, so that the inputs
    // that a program rejects do not always meet the same instance.
    void resume(ProgramContext const& context, std::uint64_t calls, std::uint64_t rotation,
                std::optional<Rate> rate);
    void abandon_calls(ProgramContext const& context);

    bool is_busy() const { return !calls_.empty() || next_call_ != sim::Instant::never(); }
    bool has_called() const { return !history_.inputs.empty(); }
    bool has_succeeded() const { return history_.counts().succeeded() != 0; }
    bool has_client_error() const { return has_client_error_; }  // A 4xx response.
    bool was_served_by(std::string const& instance, sim::Instant since) const;
    InputHistory const& history() const { return history_; }
    std::string failure_text() const;  // Says why no call has succeeded.
    void add_notices(kafka::Findings& notices) const;

private:
    struct OpenCall {
        HttpCall call;
        std::size_t step{0};
        std::uint64_t turn{0};  // Selects the instance.
        std::int32_t retries{0};
        ConnectionId stream{0};   // 0 between two requests.
        sim::Instant deadline{};  // When the response times out, or the next request is due.
        std::string received{};
        std::string route{};  // The instance that got the last request.
    };

    std::string const& target_of(HttpStep const& step) const;
    bool is_in_setup(OpenCall const& open) const { return open.step < spec_->setup.size(); }
    StepRequest render(ProgramContext const& context, HttpCall const& call,
                       HttpStep const& step) const;
    void begin_call(ProgramContext const& context, Servers const& servers);
    // These three may remove the call.
    void send(ProgramContext const& context, OpenCall& open, Servers const& servers);
    void end_request(ProgramContext const& context, OpenCall& open, HttpResponse const& response,
                     std::string outcome);
    void end_call(ProgramContext const& context, OpenCall& open);
    bool completes_step(OpenCall& open, HttpResponse const& response, ProgramRules rules);

    std::uint32_t client_;
    NodeId node_;
    std::string name_;
    Workload const* workload_;  // In the scenario, which copies of the cluster share.
    HttpSpec const* spec_;
    std::vector<HttpStep> steps_;       // The setup steps come first.
    TemplateBinding call_id_sequence_;  // The first call ID, and the step between IDs.
    std::string awaited_target_;        // The target whose server the first call is waiting for.
    sim::Instant next_call_;
    bool is_next_call_scheduled_{false};
    std::optional<std::uint64_t> call_limit_;  // Set by resume().
    std::optional<Rate> resumed_rate_;         // Replaces the workload's own.
    std::uint64_t rotation_{0};
    std::map<std::uint64_t, OpenCall> calls_;  // By number.
    CapturedValues session_;                   // The values that the setup steps captured.
    bool has_session_{false};
    // The most steps that any call may have delivered. Steps below this index count as repeated.
    std::size_t max_steps_sent_{0};
    InputHistory history_;
    bool has_client_error_{false};
    std::string first_failure_;
    bool first_failure_has_response_{false};
};

// Merges the callers' histories into one for each workload.
std::vector<InputHistory> call_histories(std::vector<HttpCaller> const& callers);

}  // namespace odradek::kafka::serving
