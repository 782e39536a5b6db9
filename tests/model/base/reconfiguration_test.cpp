// Tests the validation of dynamic thread counts against the error messages of Kafka 4.1.
#include "model/base/config/reconfiguration.h"

#include <string>

#include <doctest/doctest.h>

namespace odradek::tests::reconfiguration_test {

using namespace kafka;

namespace {

constexpr KafkaVersion v41{4, 1};

// Returns the error message, or an empty string if the change is accepted.
std::string says(ConfigMap const& now, ConfigMap const& then)
{
    std::string const text = reconfiguration_error(v41, now, then);
    std::string const before = "Invalid value org.apache.kafka.common.config.ConfigException: ";
    std::string const after = " for configuration Invalid dynamic configuration";
    if (text.empty())
        return text;
    REQUIRE(text.starts_with(before));
    REQUIRE(text.ends_with(after));
    return text.substr(before.size(), text.size() - before.size() - after.size());
}

}  // namespace

TEST_CASE("a broker takes up to twice as many threads at once, and no less than half")
{
    CHECK(says({}, {{"num.io.threads", "16"}}).empty());
    CHECK(says({}, {{"num.io.threads", "4"}}).empty());
    CHECK(says({}, {{"num.io.threads", "17"}}) ==
          "Dynamic thread count update validation failed for num.io.threads=17, value should not "
          "be greater than double the current value 8");
    CHECK(says({{"num.io.threads", "32"}}, {{"num.io.threads", "15"}}) ==
          "Dynamic thread count update validation failed for num.io.threads=15, value should be at "
          "least half the current value 32");
    CHECK(says({}, {{"num.network.threads", "7"}}) ==
          "Dynamic thread count update validation failed for num.network.threads=7, value should "
          "not be greater than double the current value 3");
    CHECK(says({}, {{"num.replica.fetchers", "3"}}) != "");
    CHECK(says({}, {{"background.threads", "21"}}) != "");
    CHECK(says({}, {{"num.recovery.threads.per.data.dir", "9"}}) != "");
}

TEST_CASE("the cleaner has words of its own")
{
    CHECK(says({}, {{"log.cleaner.threads", "2"}}).empty());
    CHECK(says({}, {{"log.cleaner.threads", "8"}}) ==
          "Log cleaner threads cannot be increased to more than double the current value 1");
}

TEST_CASE("a broker's own configuration counts before that of all, and only what is dynamic")
{
    ConfigMap const told = with_dynamic(
        v41, {{"num.io.threads", "8"}, {"queued.max.requests", "500"}},
        {{"num.io.threads", "64"}, {"queued.max.requests", "5"}}, {{"num.io.threads", "16"}});
    CHECK(told.at("num.io.threads") == "16");
    CHECK(told.at("queued.max.requests") == "500");
}

}  // namespace odradek::tests::reconfiguration_test
