#include "model/causes/findings.h"

#include <memory>
#include <utility>

namespace odradek::kafka::explain {

Attribution const* attribution_of(Finding const& finding,
                                  std::vector<Attribution> const& attributions)
{
    if (!finding.is_violation() && !finding.is_expectation() && !finding.is_notice())
        return nullptr;
    // A final state sums up all groups.
    for (Attribution const& found : attributions)
        if (found.invariant == finding.name && found.partition == finding.partition &&
            (finding.is_expectation() || found.group == finding.subject.group) &&
            found.owner == finding.subject.workload && found.bound == finding.bound)
            return &found;
    return nullptr;
}

void set_attribution(Finding& finding, Attribution found)
{
    finding.cause = found.cause.name;
    finding.settings = found.cause.settings;
    finding.attribution = std::make_shared<Attribution const>(std::move(found));
}

void set_cause(Finding& finding, Cause cause)
{
    set_attribution(finding, Attribution{finding.name, finding.partition, std::move(cause)});
}

Findings split_by_cause(Findings const& findings)
{
    Findings parts;
    for (Finding const& finding : findings) {
        if (!finding.attribution || finding.attribution->partly_unexplained) {
            Finding& rest = parts.emplace_back(finding);
            rest.cause.clear();
            rest.attribution.reset();
        }
        if (!finding.attribution)
            continue;
        for (Cause const& cause : finding.attribution->causes()) {
            Finding& part = parts.emplace_back(finding);
            set_cause(part, cause);
            if (cause.allowed)
                part.acceptance = Acceptance::allowed;
        }
    }
    return parts;
}

}  // namespace odradek::kafka::explain
