// Tests the validation of dynamic thread counts against the error messages of Kafka 4.1.
#include "model/base/config/reconfiguration.h"

#include <string>

#include <doctest/doctest.h>

namespace odradek::tests::reconfiguration_test {

using namespace kafka;

namespace {

constexpr KafkaVersion v41{4, 1};

// Returns the error message, or an empty string if the change is accepted.
std::string validation_error(ConfigMap const& now, ConfigMap const& then)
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

TEST_CASE("one update can at most double or halve a thread count")
{
    CHECK(validation_error({}, {{"num.io.threads", "16"}}).empty());
    CHECK(validation_error({}, {{"num.io.threads", "4"}}).empty());
    CHECK(validation_error({}, {{"num.io.threads", "17"}}) ==
          "Dynamic thread count update validation failed for num.io.threads=17, value should not "
          "be greater than double the current value 8");
    CHECK(validation_error({{"num.io.threads", "32"}}, {{"num.io.threads", "15"}}) ==
          "Dynamic thread count update validation failed for num.io.threads=15, value should be at "
          "least half the current value 32");
    CHECK(validation_error({}, {{"num.network.threads", "7"}}) ==
          "Dynamic thread count update validation failed for num.network.threads=7, value should "
          "not be greater than double the current value 3");
    CHECK(validation_error({}, {{"num.replica.fetchers", "3"}}) != "");
    CHECK(validation_error({}, {{"background.threads", "21"}}) != "");
    CHECK(validation_error({}, {{"num.recovery.threads.per.data.dir", "9"}}) != "");
}

TEST_CASE("log.cleaner.threads has its own error message")
{
    CHECK(validation_error({}, {{"log.cleaner.threads", "2"}}).empty());
    CHECK(validation_error({}, {{"log.cleaner.threads", "8"}}) ==
          "Log cleaner threads cannot be increased to more than double the current value 1");
}

TEST_CASE("per-broker values override cluster-wide ones, and only dynamic keys apply")
{
    ConfigMap const effective = with_dynamic(
        v41, {{"num.io.threads", "8"}, {"queued.max.requests", "500"}},
        {{"num.io.threads", "64"}, {"queued.max.requests", "5"}}, {{"num.io.threads", "16"}});
    CHECK(effective.at("num.io.threads") == "16");
    CHECK(effective.at("queued.max.requests") == "500");
}

}  // namespace odradek::tests::reconfiguration_test
