#include "model/check/replication/sessions.h"

#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/observations/replicas.h"

namespace odradek::kafka::check {

void SessionLaws::see(Fact const& fact, Verdicts& verdicts) const
{
    auto const* used = get_if<FetchSessionUsed>(&fact.is);
    if (used == nullptr)
        return;
    verdicts.exercised(law("fetch-session-agrees"));
    if (used->agrees)
        return;
    if (verdicts.violated_again(law("fetch-session-agrees"), {}))
        return;
    Violation violation;
    violation.what =
        fmt::format("broker-{} and {} disagree about fetch session {} (epoch {}, partitions: {}): "
                    "the broker has cached different partitions, fetch offsets or leader epochs",
                    used->broker.value,
                    used->replica == no_broker ? std::string("a consumer")
                                               : fmt::format("broker-{}", used->replica.value),
                    used->session, used->epoch, used->partitions);
    violation.time = fact.time;
    violation.events.push_back(fact.event);
    verdicts.violated(law("fetch-session-agrees"), std::move(violation));
}

void SessionLaws::finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts) const
{
    verdicts.exercised(law("fetch-session-agrees"), end.sessions);
    for (UntoldEnd const& untold : end.untold) {
        Violation violation;
        violation.partition = untold.partition;
        violation.what = fmt::format(
            "{}: broker-{} has not sent {} a pending update in their fetch session: {}",
            names.partition(untold.partition), untold.broker.value,
            untold.replica == no_broker ? std::string("a consumer")
                                        : fmt::format("broker-{}", untold.replica.value),
            untold.what);
        violation.time = end.time;
        verdicts.violated(law("fetch-session-agrees"), std::move(violation));
    }
}

}  // namespace odradek::kafka::check
