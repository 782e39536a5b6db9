#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "model/base/catalog/vocabulary.h"
#include "model/base/record_bytes/big_endian.h"
#include "model/serving/wire/codec/frame.h"
#include "model/serving/wire/messages.h"
#include "sim/random/words.h"

namespace odradek::tests::wire_codec {

using namespace kafka::serving;

constexpr kafka::KafkaVersion release{4, 4};

std::string header(ApiKey key, std::int16_t version)
{
    std::string bytes;
    kafka::put_i16(bytes, static_cast<std::int16_t>(key));
    kafka::put_i16(bytes, version);
    kafka::put_i32(bytes, 7);
    kafka::put_string(bytes, "billing");
    return bytes;
}

std::string fetch_v12()
{
    FetchRequest request;
    request.cluster_id = "tagged";
    request.topics.emplace_back().topic = "orders";
    request.topics[0].partitions.emplace_back().fetch_offset = 1234;
    std::string bytes = header(ApiKey::fetch, 12) + '\0';
    Codec codec(bytes, {12, true});
    transfer(codec, request);
    return bytes;
}

TEST_CASE("scenarios can name exactly the served APIs")
{
    std::vector<std::string_view> served;
    for (Api const& api : served_apis())
        served.push_back(api.name);
    CHECK(served == kafka::names_of(kafka::known_apis()));
}

TEST_CASE("every simulated release has wire versions")
{
    for (kafka::KafkaVersion const version : kafka::simulated_versions())
        CHECK(served_apis().front().versions(version) != nullptr);
}

TEST_CASE("a flexible request keeps its tagged fields, and absent fields get their defaults")
{
    RequestFrame const frame = decode_request(fetch_v12(), release);
    REQUIRE(frame.problem.empty());
    CHECK(frame.client_id == "billing");
    auto const& request = std::any_cast<FetchRequest const&>(frame.body);
    CHECK(request.cluster_id == "tagged");
    CHECK(request.topics.at(0).partitions.at(0).fetch_offset == 1234);
    CHECK(request.replica_state.replica_id == -1);
}

TEST_CASE("every truncation of a request is rejected")
{
    std::string const bytes = fetch_v12();
    for (std::size_t size = 0; size < bytes.size(); ++size)
        CHECK_FALSE(decode_request(bytes.substr(0, size), release).problem.empty());
}

TEST_CASE("the number of array elements in a request is limited")
{
    for (std::int64_t const count : {max_request_elements, max_request_elements + 1}) {
        std::string bytes = header(ApiKey::describe_groups, 0);
        kafka::put_i32(bytes, static_cast<std::int32_t>(count));
        bytes.append(2 * static_cast<std::size_t>(count), '\0');
        CHECK(decode_request(bytes, release).problem.empty() == (count == max_request_elements));
    }
}

TEST_CASE("random bytes decode to either a request or a problem, in every API and version")
{
    std::uint64_t counter = 0;
    for (Api const& api : served_apis())
        for (auto version = api.versions(release)->min; version <= api.versions(release)->max;
             ++version) {
            int decoded = 0;
            for (std::uint64_t round = 0; round < 1'000; ++round) {
                // Mostly the small lengths that let the decoder continue.
                bool const flexible = version >= api.first_flexible_version;
                std::string bytes = header(api.key, version);
                for (int i = 0; i < 150; ++i) {
                    std::uint64_t const word = sim::mix64(++counter);
                    std::uint64_t const unusual = word >> (word % 3 == 0 ? 56 : 62);
                    bytes +=
                        static_cast<char>((word >> 8) % (2 + round % 50) == 0 ? unusual : flexible);
                }
                RequestFrame const frame = decode_request(bytes, release);
                REQUIRE(frame.problem.empty() == frame.body.has_value());
                decoded += frame.body.has_value();
            }
            INFO(std::string{api.name}, " v", version);
            CHECK(decoded > 0);
        }
}

}  // namespace odradek::tests::wire_codec
