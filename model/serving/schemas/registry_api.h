// The part of Confluent's Schema Registry REST API that serializers and their tests use.
#pragma once

#include <cstdint>
#include <string>

#include "model/serving/schemas/schema_registry.h"
#include "model/serving/streams/http_request.h"

namespace odradek::kafka::serving {

struct RegistryResponse {
    std::int32_t status{200};
    std::string body;
};

RegistryResponse handle_registry_request(SchemaRegistry& registry, HttpRequest const& request);
RegistryResponse registry_error_response(RegistryError const& error);

}  // namespace odradek::kafka::serving
