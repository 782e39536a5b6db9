// Quotas of clients: brokers take no more, and give no more, than they allow.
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
    // What is used flows off as fast as the quota allows. A burst may fill it: what was not used
    // in the windows before, and a request of each client on top, which is counted when it is
    // there.
    struct Bucket {
        std::uint32_t life{0};
        std::int64_t bytes_per_second{0};
        std::int64_t level{0};  // In thousandths of a byte.
        std::int64_t as_of_ms{0};
        std::map<std::uint32_t, std::int64_t> largest;  // Request, by client.
    };
    std::map<std::pair<BrokerId, std::string>, Bucket> buckets_;
};

}  // namespace odradek::kafka::check
