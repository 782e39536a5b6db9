// Derives the checkers' observations from the requests and responses of real (external) clients. It
// also runs the checks of programs: the user's applications that Odradek starts.
#pragma once

#include <any>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/external/input.h"
#include "model/base/process/message.h"
#include "model/scenario/scenario.h"
#include "model/serving/application/flows/flow_checker.h"
#include "model/serving/application/progress/progress_checker.h"
#include "model/serving/observer/commit_checker.h"
#include "model/serving/observer/ownership_checker.h"
#include "model/serving/observer/produce_observer.h"
#include "model/serving/wire/payloads.h"

namespace odradek::kafka::serving {

// A Message is one of the model's requests or responses, after translation by the broker.
class ClientObserver {
public:
    using Context = ObserverContext;

    explicit ClientObserver(Scenario const& scenario);

    // A decoded wire request enters the cluster.
    void on_received(Context const& context, std::any const& body);
    // Sets `client` and `first_number` of a batch as it enters the cluster. `topic` is its name.
    void identify(Context const& context, std::string const& topic, std::int32_t partition,
                  std::int16_t acks, ClientBatch& parsed);
    // A broker passes the request to a role. Unless it has acks=0, on_delivered() or on_abandoned()
    // follows.
    void on_dispatched(Context const& context, Message const& request);
    // The response has been handed to the client.
    void on_delivered(Context const& context, ResponsePayload const& response);
    // The client will never receive the response. The broker may still be processing the request.
    void on_abandoned(Context const& context, Message const& request);
    // Requests of the connection that are in flight may still be dispatched.
    void on_closed(Context const& context);

    void notice(std::string name, std::string text)
    {
        findings_.notice(std::move(name), {}, std::move(text));
    }

    // These two do not use `context.origin`. forward() appends the observation of a simulated
    // process to `context.observations`, followed by those that it implies.
    void forward(Context const& context, Observation observation);
    void on_settle(Context const& context);  // All clients are disconnected for the end of the run.

    // Only in runs with programs. The instance is `context.origin.client`.
    void on_program_started(Context const& context);
    void on_program_line(Context const& context, std::string_view line);
    void on_program_ended(Context const& context);
    void on_service_request(IdTrail::Entry request)
    {
        programs_->flows.on_service_request(std::move(request));
    }
    void on_http_call(HttpCall const& call);
    void on_query_result(Context const& context, ExternalInput const& input);
    // The drain phase begins: the faults have ended, and the programs get time to catch up.
    void on_drain(Context const& context);
    // Called repeatedly while recovery inputs (input_history.h) are being sent.
    void on_recovery_inputs(sim::Instant now);
    FlowChecker const& flows() const { return programs_->flows; }
    ProgressChecker const& progress() const { return programs_->progress; }
    std::int64_t records_handled(std::uint32_t client) const
    {
        return programs_->progress.records_handled(client);
    }
    bool has_caught_up(check::ClusterEnd const& cluster, ProgramRules rules,
                       sim::Instant now) const;
    // Called just before the final SIGTERM. Not called if the run is cut short.
    void on_drain_end(Context const& context);

    std::vector<check::Violation> const& violations() const
    {
        return findings_.verdicts.violations();
    }

    std::uint64_t irregularity_count() const { return findings_.count() + discards_; }

    // Runs the final checks.
    void check_end(check::ClusterEnd const& end, Names const& names,
                   check::Verdicts& verdicts) const;
    // Adds the results and notices of these checks.
    void describe(ExternalResult& external, kafka::Findings& notices) const;
    // Call after check_end(). Empty unless the run shows too little of its programs to pass.
    std::string inconclusive_reason() const;

private:
    struct ProgramCheckers {
        ProgressChecker progress;
        FlowChecker flows;
        ProgramUsage usage{};
    };

    ProduceObserver::Context produce_context(Context const& context)
    {
        return {context, partitions_, transactions_, findings_};
    }
    std::uint32_t sender(Context const& context) { return clients_.sender(context).index; }
    void on_response(Context const& context, DispatchPayload const& sent, Message const& response);
    void report_replaced_batches(Context const& context, ResponsePayload const& response);
    void use_group(Context const& context, std::string const& group);
    void on_transaction_response(Context const& context, Message const& request,
                                 Message const& response);

    LogicalClients clients_;
    KnownPartitions partitions_;
    TransactionObserver transactions_;
    ProduceObserver produces_;
    CommitChecker commits_;
    OffsetsTopic offsets_topic_;
    OwnershipChecker owners_;
    std::optional<ProgramCheckers> programs_;  // Empty in runs without programs.
    std::set<std::string> groups_;
    bool has_share_consumers_{false};
    std::uint64_t discards_{0};  // Truncations, and the aborts that clients have forced.
    mutable Findings findings_;  // check_end() adds notices for describe().
};

}  // namespace odradek::kafka::serving
