// Request and response frames, without their four-byte size prefix.
#pragma once

#include <any>
#include <cstdint>
#include <string>
#include <string_view>

#include "model/serving/wire/codec/api.h"

namespace odradek::kafka::serving {

struct RequestFrame {
    Api const* api{nullptr};
    std::int16_t version{0};
    std::int32_t correlation_id{0};
    std::string client_id;
    // Empty for an ApiVersions request of an unsupported version, which still gets a response.
    std::any body;
    std::string problem;  // If not empty, the broker closes the connection.
};

// Accepts any bytes.
RequestFrame decode_request(std::string_view bytes, KafkaVersion release);

struct ApiVersionsRequest;
bool is_valid(ApiVersionsRequest const& request, std::int16_t version);

// These write a header and return the encoder for the body.
Codec begin_request(RequestFrame const& request, std::string& bytes);
Codec begin_response(RequestFrame const& request, std::string& bytes);

}  // namespace odradek::kafka::serving
