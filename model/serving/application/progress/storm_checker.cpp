#include "model/serving/application/progress/storm_checker.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/messages/share_fetch.h"

namespace odradek::kafka::serving {

namespace {

// Kafka defines no request storm, so these limits are our choices.
constexpr sim::Duration storm_window{1'000'000'000};
// A request that is retried with a backoff of 50 ms does not count, however many partitions do so.
constexpr std::int64_t storm_min_repeats = 20;
// A program may commit, end a transaction or look up offsets for every record.
constexpr std::int64_t storm_requests_per_record = 2;
// A storm causes a notice after the first of these durations. It is a violation after the second in
// a healthy cluster, and (except for fetches) after the third in any cluster.
constexpr std::int64_t storm_notice_seconds = 3;
// This exceeds the default broker session timeout, until which a dead broker looks healthy.
constexpr std::int64_t storm_healthy_seconds = 10;
constexpr std::int64_t storm_degraded_seconds = 30;

// The rate of empty Fetch responses depends only on the client's fetch.max.wait.ms.
bool is_idle_fetch_response(ResponsePayload const& response)
{
    for (ResponsePayload::Exchange const& exchange : response.exchanges)
        if (auto const* const shared = get_if<kafka::ShareFetchResponse>(&exchange.response))
            return shared->error == Error::none &&
                   std::all_of(shared->partitions.begin(), shared->partitions.end(),
                               [](auto const& part) { return part.error == Error::none; });
    auto const* const fetched = response.exchanges.empty()
                                    ? nullptr
                                    : get_if<kafka::FetchResponse>(&response.exchanges[0].response);
    return fetched != nullptr && fetched->error == Error::none &&
           std::all_of(fetched->partitions.begin(), fetched->partitions.end(),
                       [](auto const& part) {
                           return part.error == Error::none && part.batches.empty() &&
                                  part.preferred_read_replica == no_broker;
                       });
}

}  // namespace

void StormChecker::on_delivered(ObserverContext const& context, ResponsePayload const& response,
                                Consumption const& consumption, Findings& findings)
{
    constexpr std::size_t correlation_id_bytes = 4;
    Api const* const api = response.request->frame.api;
    if (api == nullptr || response.bytes.size() < correlation_id_bytes)
        return;
    findings.verdicts.exercised(law("request-storm"));
    Window& window = windows_[{context.origin.client, api->name}];
    if (context.now >= window.start + storm_window) {
        close(context, api->name, window, consumption, findings);
        bool const is_adjacent = context.now < window.start + 2 * storm_window;
        window = {is_adjacent ? window.start + storm_window : context.now,
                  consumption.records_handled(context.origin.client),
                  {},
                  is_adjacent ? window.storm : Storm{}};
    }
    if (is_idle_fetch_response(response))
        return;
    WirePayload body;
    measure_frame(body, std::string_view(response.bytes).substr(correlation_id_bytes));
    ++window.responses[body.hash];
}

void StormChecker::close(ObserverContext const& context, std::string_view api, Window& window,
                         Consumption const& consumption, Findings& findings)
{
    std::int64_t repeated = 0;
    for (auto const& [hash, count] : window.responses)
        repeated += count > std::min(storm_min_repeats, max_per_second_) ? count : 0;
    std::int64_t const moved =
        consumption.records_handled(context.origin.client) - window.records_handled;
    Storm& storm = window.storm;
    if (repeated - storm_requests_per_record * moved <= max_per_second_) {
        storm = {};
        return;
    }
    if (storm.is_reported)
        return;
    last_excess_ = context.now;
    storm.requests += repeated;
    if (storm.seconds++ == 0)
        storm.start = window.start;
    std::string const client = context.names.client(context.origin.client);
    std::string const what = fmt::format(
        "{} repeated {} requests {} times per second without progress, for at least {} s from {}",
        client, api, storm.requests / storm.seconds, storm.seconds, to_string(storm.start));
    if (storm.seconds == storm_notice_seconds)
        findings.notice("request-burst", client, what);
    // Some consumers repeat a failed Fetch without a backoff for as long as metadata is stale.
    sim::Instant const healthy = std::max(storm.start, consumption.records().healthy_since());
    storm.is_reported =
        healthy + storm_healthy_seconds * storm_window <= window.start + storm_window ||
        (api != "Fetch" && api != "ShareFetch" && storm.seconds >= storm_degraded_seconds);
    if (!storm.is_reported)
        return;
    check::Violation violation = check::violation_of(
        {}, {context.now, 0}, 1,
        fmt::format("{}; application.maxRepeatedRequests is {}", what, max_per_second_),
        {{{storm.start, 0}, "the storm begins"}});
    violation.signature = api;
    findings.verdicts.violated(law("request-storm"), std::move(violation));
}

}  // namespace odradek::kafka::serving
