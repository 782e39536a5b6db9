// What several clients did, all together.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "model/cluster/result.h"

namespace odradek::cli {

struct ClientSum {
    std::uint64_t clients{0};
    std::uint64_t sent{0};
    std::uint64_t acknowledged{0};
    std::uint64_t failed{0};
    std::uint64_t unknown{0};
    std::uint64_t unsettled{0};
    std::uint64_t consumed{0};
    std::int64_t latency_sum_us{0};
    std::int64_t p50_us{0};  // Of the slowest of them, like the others.
    std::int64_t p99_us{0};
    std::int64_t p999_us{0};
    std::int64_t max_us{0};
    std::int64_t end_to_end_p50_us{0};  // Of consumers; 0: not measured.
    std::int64_t end_to_end_p99_us{0};
    std::int64_t end_to_end_max_us{0};
    sim::Duration throttled{};
    std::string quota{};  // Of those who waited, the last one's.

    void add(kafka::ClientResult const& client)
    {
        ++clients;
        sent += client.records_sent;
        acknowledged += client.records_acknowledged;
        failed += client.records_failed;
        unknown += client.records_unknown;
        unsettled += client.records_unsettled;
        consumed += client.records_consumed;
        latency_sum_us +=
            client.latency_avg_us * static_cast<std::int64_t>(client.records_acknowledged);
        p50_us = std::max(p50_us, client.latency_p50_us);
        p99_us = std::max(p99_us, client.latency_p99_us);
        p999_us = std::max(p999_us, client.latency_p999_us);
        max_us = std::max(max_us, client.latency_max_us);
        if (client.reading) {
            end_to_end_p50_us = std::max(end_to_end_p50_us, client.reading->latency_p50_us);
            end_to_end_p99_us = std::max(end_to_end_p99_us, client.reading->latency_p99_us);
            end_to_end_max_us = std::max(end_to_end_max_us, client.reading->latency_max_us);
        }
        throttled += client.throttled;
        if (!client.quota.empty())
            quota = client.quota;
    }
    // Of the records that were acknowledged, of which there must be one.
    std::int64_t latency_avg_us() const
    {
        return latency_sum_us / static_cast<std::int64_t>(acknowledged);
    }
};

// The clients of one workload.
struct WorkloadSum {
    std::string name;
    bool producer{false};
    bool consumer{false};
    ClientSum of;
    bool external{false};  // Then it is one client.id, and `consumed` counts fetched records.
};

// Workloads stand in the order in which they come up.
inline void add_clients(std::vector<WorkloadSum>& sums,
                        std::vector<kafka::ClientResult> const& clients)
{
    for (kafka::ClientResult const& client : clients) {
        std::string const& name = client.external ? client.name : client.workload;
        auto sum = std::find_if(sums.begin(), sums.end(), [&](WorkloadSum const& each) {
            return each.name == name && each.external == client.external;
        });
        if (sum == sums.end())
            sum = sums.insert(
                sums.end(),
                WorkloadSum{name, client.producer, client.consumer, {}, client.external});
        sum->of.add(client);
    }
}

}  // namespace odradek::cli
