#include "model/serving/observer/coverage.h"

#include <initializer_list>

#include "model/base/catalog/law_table.h"

namespace odradek::kafka::serving {

static void add_invariant_limits(std::vector<CoverageLimit>& limits, ExternalKind kind)
{
    bool const programs = kind == ExternalKind::programs;
    auto const skip = [&](std::initializer_list<LawId> invariants, char const* reason) {
        for (LawId const invariant : invariants)
            limits.push_back({std::string{laws[invariant.value].name}, "invariant", reason});
    };
    auto const narrow = [&](LawId invariant, char const* reason) {
        skip({invariant}, reason);
        limits.back().partial = true;
    };
    skip({law("lost-processing"), law("early-commit"), law("double-processing")},
         programs
             ? "requests do not show processing; application.flows or --check can verify it"
             : "requests do not show whether an application processed the records that it fetched");
    skip({law("poll-skip"), law("nonmonotonic-poll"), law("reset-skips-nothing")},
         programs ? "requests do not show polls, seeks or resets; commit-past-unfetched covers "
                    "skipped records"
                  : "requests do not show polls, seeks or resets; a client may fetch any offset");
    skip({law("nonmonotonic-send"), law("key-order")},
         "requests do not show the order of send() calls; sequences-contiguous covers idempotent "
         "producers");
    skip({law("group-owns-all")},
         "requests do not show when an application starts or stops reading a partition");
    skip({law("group-rebalance-ends")},
         programs ? "programs stop before the settle phase; group-stuck covers the drain phase"
                  : "external members are disconnected when the settle phase begins");
    skip({law("offset-retention-kept")},
         "it depends on partition ownership, and a client may choose its own retention time");
    skip({law("fenced-is-told"), law("fenced-for-a-reason")},
         "a client can provoke these errors with any producer ID or epoch");
    skip({law("client-quota-held")}, "a client can exceed the burst by opening more connections");
    narrow(law("duplicate"), "only batches with the same producer, epoch, sequence, keys and "
                             "values count as the same records");
    narrow(law("committed-offset-monotonic"),
           "a client may commit a lower offset, so only the loss of an acknowledged commit is "
           "detected, and only in groups without simulated members");
    narrow(law("group-single-owner"),
           "only the assignments that a KIP-848 coordinator sends to external members are checked");
    narrow(law("txn-atomic"),
           "a transaction consists of its acknowledged batches; requests do not show whether the "
           "application knew of a failed one before it committed; the offsets of simulated "
           "transactions are not checked in groups that external clients use");
    narrow(
        law("fetch-session-agrees"),
        "the client's copy of the session is not visible, so only withheld updates are detected");
}

void add_coverage_limits(ExternalResult& external, kafka::Findings& notices, ExternalKind kind)
{
    std::vector<CoverageLimit>& limits = external.limits;
    add_invariant_limits(limits, kind);
    for (char const* metric : {"consume.latency", "consumer.backlog", "group.partitions.moved",
                               "group.idle.time", "group.records.repeated"})
        limits.push_back(
            {metric, "metric", "requests do not show polls, processing or partition ownership"});
    limits.push_back(
        {"consumer.lag", "metric", "it is measured from the committed offsets of groups", true});
    limits.push_back({"produce.ack.latency", "metric",
                      "it excludes the time before the client sends the request", true});
    for (char const* state : {"lag-zero", "groups-stable"})
        limits.push_back(
            {state, "final", "external clients are disconnected when the settle phase begins"});
    notices.push_back(kafka::Finding::note(
        "not-checked", "",
        kind == ExternalKind::programs
            ? "not checked for programs: classic group ownership, offset expiry, fencing error "
              "codes and quotas; processing, order and duplicates without idempotence are checked "
              "only by application.flows or --check"
            : "not checked for external clients: processing, poll and send order, "
              "duplicates without idempotence, classic group ownership, group progress, offset "
              "expiry, fencing error codes and quotas"));
}

void add_share_coverage_limits(ExternalResult& external, kafka::Findings& notices)
{
    for (LawId const invariant :
         {law("share-group-drains"), law("share-acknowledgement-completes")})
        external.limits.push_back({std::string{laws[invariant.value].name}, "invariant",
                                   "requests do not show polls or callbacks, and external members "
                                   "are disconnected when the settle phase begins"});
    notices.push_back(kafka::Finding::note(
        "share-groups-not-checked", "",
        "not checked for external share consumers: that the group finishes its "
        "records, and that a record was processed before it was acknowledged"));
}

}  // namespace odradek::kafka::serving
