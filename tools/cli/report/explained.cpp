#include "tools/cli/report/explained.h"

#include <utility>

namespace odradek::report {

std::vector<FoundOut> found_out_by(cli::ExplainReport const& explained)
{
    if (!explained.chronicle)
        return {};
    cli::Complaint const& complaint = explained.complaints[explained.chosen];
    FoundOut found{.law = complaint.name,
                   .about =
                       complaint.partition.empty() ? complaint.lacking_in : complaint.partition,
                   .text = complaint.what,
                   .at = complaint.time};
    for (std::size_t i = 0; i < explained.steps.size(); ++i) {
        kafka::explain::ToldStep const& told = explained.steps[i];
        if (!told.aside)
            found.events.push_back({explained.chronicle->steps()[told.step].event, told.inevitable,
                                    explained.turn == i});
    }
    return {std::move(found)};
}

}  // namespace odradek::report
