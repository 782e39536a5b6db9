// Drives the phases of a run with the user's programs and their services (such as databases), and
// checks the invariants program-failed and check-failed.
//
// The services start once the topics exist, and the programs once the services are ready. After
// run.duration all faults heal and the programs get time to catch up (drain). They are then
// stopped, and the cluster's settle phase begins. Every decision depends only on the simulation and
// on recorded inputs, so a replay needs no programs.
//
// An instance that fails is restarted if it was starting during a fault or in the 45 s after one,
// other than a kill, stop or earlier pause of its own workload. It is starting until it moves a
// record or sends a 2xx response, and for at least 10 s if it was started during the fault. A crash
// loop is five quick failures in a row, or without onFailure, one that no working start follows.
//
// Recovery inputs are not sent if expect.skip lists work-not-resumed, or after a step that denies
// requests for good, such as delete-topic.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/serving/error_paths/tester.h"
#include "model/serving/programs/http_caller.h"
#include "model/serving/programs/program_instance.h"
#include "model/serving/programs/recovery_rounds.h"
#include "model/serving/programs/start_call.h"

namespace odradek::kafka::serving {

class ProgramPhases {
public:
    explicit ProgramPhases(Situation const& cluster);

    // Call after every event: applies the starts, kills and pauses of the simulated processes to
    // the programs.
    void follow_processes(ProgramContext const& context);
    void advance(ProgramContext const& context);  // At a TickKind::programs event.
    void apply(ProgramContext const& context, ExternalInput const& input);
    void on_stream_output(ProgramContext const& context, ExternalOutput const& output);
    // Kills the programs and makes the run inconclusive, unless they have finished.
    void interrupt(ProgramContext const& context, std::string const& reason);
    // Ends the run, because the client would retry forever. Does nothing if the scenario allows
    // authentication-failed, or does not check it.
    void on_authentication_failure(ProgramContext const& context);
    bool has_exited(std::uint32_t client) const;
    bool is_program(std::uint32_t client) const;  // False for a service.
    OperationFaults& operation_faults() { return error_paths_.faults(); }
    OperationFaults const& operation_faults() const { return error_paths_.faults(); }

    // Includes the observer's final checks.
    void check_end(ClientObserver const& observer, check::ClusterEnd const& end, Names const& names,
                   check::Verdicts& verdicts) const;
    // The counts of input outcomes for each flow and HTTP workload.
    std::vector<check::Account> accounts(ClientObserver const& observer,
                                         FaultPeriods const& faults) const;
    // Adds the programs' results and notices, including the reason why the run is inconclusive.
    void describe(ClientObserver const& observer, ExternalResult& external,
                  kafka::Findings& notices) const;

private:
    enum class Phase : std::uint8_t { faults, drain, stop, finished };

    void start_when_ready(ProgramContext const& context);
    void schedule_starts(ProgramContext const& context);
    std::string describe_start_problem(ProgramContext const& context) const;
    void drain(ProgramContext const& context);
    bool has_caught_up(ProgramContext const& context) const;
    void advance_callers(ProgramContext const& context);
    bool all_finished() const;  // Except for the services.
    bool are_services_ready() const;
    bool is_starting_during_outage(ProgramContext const& context,
                                   ProgramInstance const& instance) const;
    void on_exit(ProgramContext const& context, ProgramInstance& instance, std::int32_t status);
    void end_run_if_failure_is_fatal(ProgramContext const& context, std::string_view invariant);
    void finish(ProgramContext const& context);
    void on_check_result(ProgramContext const& context, ExternalInput const& input);
    std::string incomplete_reason() const;
    std::string describe_unsuccessful_caller() const;

    std::map<std::uint32_t, ProgramInstance> instances_;  // By client.
    std::vector<HttpCaller> callers_;
    std::vector<StartCall> start_calls_;
    RecoveryRounds recovery_;
    ErrorPathTester error_paths_;
    std::set<std::uint16_t> ports_;  // The ports of the programs.
    Phase phase_{Phase::faults};
    bool services_were_started_{false};
    bool programs_were_started_{false};
    std::optional<sim::Instant> topics_created_at_;
    sim::Instant next_readiness_check_;
    sim::Instant next_drain_check_;
    sim::Instant drain_end_;
    std::optional<sim::Instant> finished_at_;
    Expect const* expect_;  // In the scenario, which copies of the cluster share.
    bool failed_{false};    // A program's failure has ended the run.
    MessageParts interruption_;
    std::string start_problem_;  // Why a program was not ready at the end of the drain phase.
    bool has_check_result_{false};
    Findings findings_;
    mutable std::vector<InputAssessment> assessments_;  // Set by accounts().
    mutable bool end_was_checked_{false};
};

}  // namespace odradek::kafka::serving
