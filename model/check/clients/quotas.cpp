#include "model/check/clients/quotas.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/observations/clients.h"
#include "sim/wide.h"

namespace odradek::kafka::check {

void QuotaLaws::see(Fact const& fact, Verdicts& verdicts)
{
    auto const* const used = get_if<ClientQuotaUsed>(&fact.is);
    if (used == nullptr)
        return;
    verdicts.exercised(law("client-quota-held"));
    Bucket& bucket = buckets_[{used->broker, used->quota}];
    std::int64_t const rate = used->bytes_per_second;
    std::int64_t const now = used->wall.ms();
    if (bucket.incarnation != used->life || bucket.bytes_per_second != rate) {
        bucket.incarnation = used->life;
        bucket.bytes_per_second = rate;
        bucket.level = 0;
        bucket.as_of_ms = now;
    }
    // The level is in thousandths of a byte, so it drains by `rate` per millisecond.
    sim::Wide const drained = sim::Wide{std::max<std::int64_t>(now - bucket.as_of_ms, 0)} * rate;
    bucket.level = static_cast<std::int64_t>(std::max<sim::Wide>(bucket.level - drained, 0)) +
                   used->bytes * 1'000;
    bucket.as_of_ms = now;
    std::int64_t& largest = bucket.largest[used->client];
    largest = std::max(largest, used->bytes);
    std::int64_t requests = 0;
    for (auto const& [client, bytes] : bucket.largest)
        requests += bytes;
    sim::Wide const burst = sim::Wide{rate} * (used->window.ns / 1'000'000);
    if (bucket.level <= burst + sim::Wide{requests} * 2'000 ||
        verdicts.violated_again(law("client-quota-held"), {}))
        return;
    Violation violation;
    violation.what = fmt::format("broker-{} allowed a client {} bytes in excess of the {} ({} "
                                 "bytes per second, averaged over {})",
                                 used->broker.value, bucket.level / 1'000, used->quota, rate,
                                 sim::to_string(used->window));
    violation.time = fact.time;
    violation.events.push_back(fact.event);
    verdicts.violated(law("client-quota-held"), std::move(violation));
}

}  // namespace odradek::kafka::check
