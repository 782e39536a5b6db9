#include "model/check/share/members.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"

namespace odradek::kafka::share_check {

sim::Duration Member::observe(ShareConsumerEvent const& event, Stamp now)
{
    using Kind = ShareConsumerEvent::Kind;
    std::int64_t const size = event.last - event.first + 1;
    bool const renews = event.type == ShareConsumerEvent::Type::renew;
    sim::Duration took;
    switch (event.kind) {
    case Kind::started:
        *this = {workload, group, topics, commit_timeout, true, {}, now.time, now.time};
        break;
    case Kind::delivered:
        unacknowledged += size;
        active = now.time;
        [[fallthrough]];
    case Kind::assigned:
        partitions.insert(event.partition);
        break;
    case Kind::acknowledged:
        unacknowledged -= renews ? 0 : std::min(size, unacknowledged);
        active = now.time;
        pending[event.partition].assign(event.first, event.last + 1, now);
        break;
    case Kind::completed:
        if (renews && event.error != Error::none)
            unacknowledged -= size;
        pending[event.partition].update(event.first, event.last + 1,
                                        [&](Offset, Offset, Stamp& sent) {
                                            if (sent)
                                                took = std::max(took, now.time - sent.time);
                                            sent = {};
                                        });
        break;
    case Kind::crashed:
    case Kind::closed:
        running = false;
        break;
    }
    return took;
}

void Member::check_outcomes(Reporter const& reporter, std::uint32_t client,
                            sim::Instant healed) const
{
    auto const found = pending.find(reporter.key.partition);
    // An acknowledgement may wait for the application's next poll.
    if (!running || unacknowledged > 0 || found == pending.end())
        return;
    reporter.verdicts.exercised(law("share-acknowledgement-completes"));
    found->second.for_each(Offset{0}, max_offset, [&](Offset begin, Offset end, Stamp sent) {
        if (!sent || std::max(sent.time, healed) + commit_timeout > reporter.now.time)
            return;
        std::string const name = reporter.names.client(client);
        reporter.violated(law("share-acknowledgement-completes"), end - begin,
                          fmt::format("{} never learned the outcome of its acknowledgement of {}",
                                      name, offsets(begin, end)),
                          {{sent, fmt::format("{} acknowledges {}", name, offsets(begin, end))}});
    });
}

}  // namespace odradek::kafka::share_check
