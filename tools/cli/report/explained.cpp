#include "tools/cli/report/explained.h"

#include <utility>

namespace odradek::report {

std::vector<FoundOut> found_out_by(cli::ExplainReport const& explained)
{
    if (!explained.chronicle)
        return {};
    kafka::Finding const& failure = explained.complaints[explained.chosen];
    FoundOut found{.law = failure.name,
                   .about = failure.partition.empty() ? failure.unreached_in : failure.partition,
                   .text = failure.what,
                   .at = failure.decisive_time()};
    for (std::size_t i = 0; i < explained.steps.size(); ++i) {
        kafka::explain::ToldStep const& step = explained.steps[i];
        if (!step.aside)
            found.events.push_back({explained.chronicle->steps()[step.step].event, step.inevitable,
                                    explained.turn == i});
    }
    return {std::move(found)};
}

}  // namespace odradek::report
