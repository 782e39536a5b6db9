// Checks that brokers enforce the produce and fetch byte-rate quotas of clients.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class QuotaLaws {
public:
    void see(Fact const& fact, Verdicts& verdicts);

private:
    // A leaky bucket that drains at the quota's rate. It has room for a burst: the quota of a whole
    // window, plus two requests per client, because a request is metered only after it arrives.
    struct Bucket {
        std::uint32_t incarnation{0};
        std::int64_t bytes_per_second{0};
        std::int64_t level{0};  // In thousandths of a byte.
        std::int64_t as_of_ms{0};
        std::map<std::uint32_t, std::int64_t> largest;  // The largest request size, by client.
    };
    std::map<std::pair<BrokerId, std::string>, Bucket> buckets_;
};

}  // namespace odradek::kafka::check
