// A tree of Avro values, which the Avro C library reads and writes. Unlike the library's generic
// values, it limits its depth and size, and validates enums and strings.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/serving/formats/avro_schema.h"

namespace odradek::kafka::serving {

inline constexpr std::size_t max_avro_values = 200'000;  // In one record.

struct AvroDatum {
    AvroType const* type{nullptr};
    std::int64_t integer{0};  // Also a boolean, and the index of a symbol or branch.
    double real{0};
    std::string bytes{};
    std::string key{};  // In a map.
    std::vector<AvroDatum> parts{};
};

// Both throw a FormatError.
AvroDatum read_avro_datum(AvroType const& type, std::string_view bytes);
std::string write_avro_datum(AvroDatum& datum);

// Defined in avro_values.cpp. A union's value is plain JSON, and may be wrapped as in Avro's JSON
// encoding.
AvroDatum avro_datum_from_json(AvroType const& type, Node const& value);
std::string avro_datum_to_json(AvroDatum const& datum);

}  // namespace odradek::kafka::serving
