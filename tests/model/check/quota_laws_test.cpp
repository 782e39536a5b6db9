#include <doctest/doctest.h>

#include "tests/model/check/court.h"

namespace odradek::tests::quota_laws_test {

using namespace odradek;
using namespace odradek::kafka;
using check::test::Court;

namespace {

constexpr std::int64_t allowed = 1'000'000;

ClientQuotaUsed used(std::int64_t bytes, std::int64_t at_ms)
{
    return {BrokerId{1},
            0,
            1,
            "producer_byte_rate of client-id greedy",
            bytes,
            allowed,
            sim::Duration{12'000'000'000},
            sim::Instant{} + sim::Duration{1'000'000} * at_ms};
}

}  // namespace

TEST_CASE("client-quota-held: a burst and then the quota's rate is fine, for however long")
{
    Court court;
    court.see(used(10 * allowed, 0));
    for (std::int64_t second = 10; second < 600; ++second)
        court.see(used(allowed, second * 1'000));
    CHECK(court.said().empty());
}

TEST_CASE("client-quota-held: an unthrottled client is detected within the quota windows")
{
    Court court;
    std::int64_t tenths = 0;
    for (; tenths < 110 && court.said().empty(); ++tenths)
        court.see(used(allowed / 2, tenths * 100));
    CHECK(court.said() == "client-quota-held 1");
    CHECK(tenths < 50);
    CHECK(court.first().starts_with("broker-1 allowed a client "));
}

TEST_CASE("client-quota-held: a broker restart or a quota change resets the measurement")
{
    Court court;
    for (std::uint32_t life = 1; life < 10; ++life) {
        ClientQuotaUsed fact = used(10 * allowed, life);
        fact.life = life;
        court.see(fact);
    }
    for (std::int64_t change = 1; change < 10; ++change) {
        ClientQuotaUsed fact = used(10 * allowed, 10 + change);
        fact.bytes_per_second += change;
        court.see(fact);
    }
    CHECK(court.said().empty());
}

}  // namespace odradek::tests::quota_laws_test
