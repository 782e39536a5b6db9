// One client of an HTTP workload. It makes calls at a fixed rate, and reports their outcomes to the
// flows. A call is a sequence of steps, and each request has a new connection.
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
    using Servers = std::map<std::string, std::vector<Server>>;  // The ready ones, by workload.

    HttpCaller(Situation const& cluster, std::uint32_t client, std::int32_t index_in_workload);

    std::string const& target() const { return spec_->target; }
    // The first call waits for a server of each target.
    void advance(ProgramContext const& context, Servers const& servers);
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
        std::size_t step{0};
        std::uint64_t turn{0};  // Selects the instance.
        std::int32_t retries{0};
        ConnectionId stream{0};   // 0 between two requests.
        sim::Instant deadline{};  // Of the response, or of the pause.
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
    bool completes_step(OpenCall& open, HttpResponse const& response);

    std::uint32_t client_;
    NodeId node_;
    std::string name_;
    Workload const* workload_;  // In the scenario, which copies of the cluster share.
    HttpSpec const* spec_;
    std::vector<HttpStep> steps_;  // Those of the setup come first.
    TemplateBinding ids_;
    std::string awaited_target_;  // By the first call.
    sim::Instant next_call_;
    bool has_wakeup_{false};                   // For the next call.
    std::optional<std::uint64_t> call_limit_;  // Set by resume().
    std::uint64_t rotation_{0};
    std::map<std::uint64_t, OpenCall> calls_;  // By number.
    CapturedValues session_;                   // From the setup.
    bool has_session_{false};
    std::size_t sent_steps_{0};  // This many steps may have had an effect in some call.
    InputHistory history_;
    bool has_client_error_{false};
    std::string first_failure_;
    bool first_failure_has_response_{false};
};

// One for each workload.
std::vector<InputHistory> call_histories(std::vector<HttpCaller> const& callers);

}  // namespace odradek::kafka::serving
