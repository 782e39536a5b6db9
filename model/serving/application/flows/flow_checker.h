// Checks the scenario's flows. A flow requires each input to yield an output with the same ID, as
// often as declared and optionally in key order.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/process/message.h"
#include "model/base/record_bytes/client_batch.h"
#include "model/scenario/sections/application.h"
#include "model/serving/application/flows/flow_check_context.h"
#include "model/serving/application/flows/item_stream.h"
#include "model/serving/application/flows/program_activity.h"
#include "model/serving/observer/findings.h"
#include "model/serving/observer/observer_context.h"

namespace odradek::kafka::serving {

// The functions correspond to those of ClientObserver.
class FlowChecker {
public:
    using Context = ObserverContext;

    explicit FlowChecker(Scenario const& scenario);

    void observe(Context const& context, Observation const& observation);
    // Call after ClientObserver::identify().
    void on_batch(Context const& context, std::string const& topic, ClientBatch const& parsed);
    void on_dispatched(Context const& context, Message const& request);
    void on_response(Context const& context, Message const& request, Message const& response);
    void on_program_started(Context const& context) { running_.insert(context.origin.client); }
    void on_program_ended(Context const& context) { running_.erase(context.origin.client); }
    void on_program_line(Context const& context, std::string_view line);
    void on_service_request(IdTrail::Entry request) { programs_.trail.add(std::move(request)); }
    void on_http_call(HttpCall const& call);
    void on_query_result(Context const& context, std::uint32_t query, std::int32_t status,
                         std::string_view output);
    void on_drain(Context const& context);
    void on_recovery_inputs(sim::Instant now);
    void on_drain_end(Context const& context);

    // False if every flow is at-most-once: then has_caught_up() says nothing about the programs.
    bool expects_outputs() const;
    // True if every required output exists, except for the latest inputs of a source that keeps
    // running.
    bool has_caught_up(sim::Instant now) const;
    // True if some outputs are required, and none is known to be overdue.
    bool is_complete(sim::Instant now) const;
    // True if all queries have run since `queried`, and the inputs up to `until` have their
    // outputs.
    bool has_outputs(sim::Instant queried, sim::Instant until) const;
    // The inputs for which no further work is due: they have a dead letter, Kafka has lost them,
    // or at-most-once delivery has dropped them.
    std::uint64_t abandoned_inputs(sim::Instant since) const;
    // The outputs that an instance may produce without a request: lines, and rows of a command.
    std::size_t local_outputs(std::set<std::uint32_t> const& clients) const;
    // Omits missing outputs, which are decided only at the end.
    std::vector<check::Violation> current_violations(Names const& names) const;
    IdTrail const& trail() const { return programs_.trail; }
    bool has_stages() const;  // Programs also write to a topic outside some flow.
    // The time of the latest output that a consumer's requests do not show: a line or row for an
    // input record, or any output for a call or row.
    sim::Instant last_output_line() const;
    std::set<std::string> input_topics() const;
    bool is_consumer(std::uint32_t client) const { return programs_.consumers.contains(client); }
    std::vector<InputHistory> current_histories(Names const& names) const;

    void finish(Names const& names, Findings& findings) const;
    // These three are valid after finish().
    std::vector<InputHistory> const& histories() const { return histories_; }
    void describe(ExternalResult& external) const { external.flows = totals_; }
    std::string inconclusive_reason() const { return inconclusive_reason_; }

private:
    struct TrackedFlow {
        Flow flow;
        std::size_t input{0};  // These three are indexes into streams_.
        std::size_t output{0};
        std::optional<std::size_t> dead_letters{};
        // The number of leading inputs that need no further output, valid while the sum of the
        // streams' ItemStream::revision() equals `revision`.
        mutable std::size_t settled_inputs{0};
        mutable std::uint64_t revision{0};
        // Until then, the drain phase waits for a producer to have an unsent input again.
        mutable sim::Instant buffer_expected_until{};
    };

    FlowItem const* oldest_waiting_input(TrackedFlow const& tracked) const;
    std::vector<ItemStream const*> related_streams(TrackedFlow const& tracked) const;
    FlowCheckContext new_check_context(TrackedFlow const& tracked, Names const& names,
                                       Findings& findings) const;
    bool has_caught_up(TrackedFlow const& tracked, sim::Instant now) const;

    sim::Duration drain_;
    bool accepts_found_dead_letters_;
    DeadLetterFinder finder_;
    std::vector<ItemStream> streams_;
    std::vector<std::size_t> query_streams_;  // As in Application::queries().
    std::vector<TrackedFlow> flows_;
    ProgramActivity programs_;
    std::set<std::uint32_t> running_;
    mutable std::vector<FlowTotals> totals_;
    mutable std::vector<InputHistory> histories_;
    mutable std::string inconclusive_reason_;
};

}  // namespace odradek::kafka::serving
