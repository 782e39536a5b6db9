// Notices report problems that "ok" alone would hide, such as steps that never ran or records that
// a consumer never received. Each is one sentence that includes the cause.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/check/judges.h"
#include "model/cluster/actions/sequencer.h"
#include "model/cluster/figures/topic_limits.h"
#include "model/cluster/outcome/saturation.h"
#include "model/cluster/outcome/server_incidents.h"
#include "model/cluster/result.h"
#include "model/cluster/situation.h"
#include "model/cluster/steps/operator.h"

namespace odradek::kafka {

// The actions of a run, and their effects.
inline constexpr char const* property_missing_notice = "property-missing";

struct RunHistory {
    TimelineState const& steps;
    RequestFaults const& request_faults;
    Operator const& operators;
    ServerIncidents const& incidents;
    Saturation const& saturation;
    check::Judges const& judges;
    TopicLimitFigures const& limits;
    sim::Instant heal_time;
};
// `result` must have its clients, groups and receipts.
Findings notices_of(RunHistory const& history, RunResult const& result, Situation const& cluster);

// "the reassign step at 20 s"
std::string step_label(Script const& script, Asked const& step);
// Reports the steps that were never triggered, never matched a process, or did not finish.
void add_step_notices(TimelineState const& steps, Situation const& layout, Findings& notices);
void add_unfired_fault_notices(Script const& script, RequestFaults const& faults,
                               Findings& notices);

void add_workload_notices(RunResult const& result, Situation const& cluster, Findings& notices);

// Whether each topic exists, or is deleted by a step.
bool has_topics(std::vector<std::string> const& topics, Situation const& cluster);
bool has_topics(std::vector<std::string> const& topics, Scenario const& scenario,
                MetadataImage const& image);

// -- Notices about records, for both simulated and real clusters.
struct RecordNoticeInputs {
    Scenario const& scenario;
    Names const& names;
    MetadataImage const& image;
    check::Judges const& judges;
};
Findings notices_of_records(RecordNoticeInputs const& inputs, RunResult const& result);
// Allows the notices that the scenario names.
void weigh(Findings& notices, Expect const& expect);

}  // namespace odradek::kafka
