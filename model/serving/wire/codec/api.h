// The served APIs and their versions. The table and the structs in model/serving/wire/messages.h
// are generated from apis.txt.
#pragma once

#include <any>
#include <array>
#include <cstdint>
#include <span>
#include <string_view>

#include "model/base/versions/version.h"
#include "model/serving/wire/codec/codec.h"

namespace odradek::kafka::serving {

class Call;
enum class ApiKey : std::int16_t;

struct VersionRange {
    KafkaVersion release{0, 0};
    std::int16_t min{0};
    std::int16_t max{0};
};
using VersionRanges = std::array<VersionRange, 12>;

struct Api {
    ApiKey key;
    std::string_view name;
    char const* request_name;
    char const* response_name;
    std::int16_t first_flexible_version;
    VersionRanges ranges;
    std::any (*decode)(Codec& codec);  // Null if the API is only advertised.
    void (*dispatch)(Call& call, std::any const& request);

    // Null if that release does not have the API.
    VersionRange const* versions(KafkaVersion release) const
    {
        for (VersionRange const& range : ranges)
            if (range.release == release)
                return &range;
        return nullptr;
    }
};

std::span<Api const> served_apis();
// Adds the others that Kafka lists, because some clients infer its version from that list.
std::span<Api const> advertised_apis();

template <class... Request>
struct RequestList {};

template <class Body>
constexpr Api make_api(std::string_view name, char const* request_name, char const* response_name,
                       std::int16_t first_flexible, VersionRanges ranges)
{
    auto const decode = [](Codec& codec) {
        std::any body;
        transfer(codec, body.emplace<Body>());
        return body;
    };
    auto const dispatch = [](Call& call, std::any const& body) {
        handle(call, *std::any_cast<Body>(&body));
    };
    return {Body::key_of_api, name,   request_name, response_name,
            first_flexible,   ranges, decode,       dispatch};
}

}  // namespace odradek::kafka::serving
