// Serializes dynamic Protobuf messages as generated code does, also within an Any.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include <google/protobuf/message.h>

namespace odradek::kafka::serving {

// The library has no JSON form for an Any of an unknown type. During the conversion, such an Any is
// therefore packed into another, as this message with the same fields.
inline constexpr char const* opaque_any_url = "type.googleapis.com/odradek.Opaque";
inline constexpr char const* opaque_any_file =
    R"(syntax = "proto3"; package odradek; message Opaque { string url = 1; bytes value = 2; })";

std::vector<google::protobuf::Message*> protobuf_submessages(google::protobuf::Message& message);
// Null if the URL has a type that is not in the pool of `any`, or an unusual prefix.
google::protobuf::Descriptor const* protobuf_type_at(google::protobuf::Descriptor const& any,
                                                     std::string const& url);
// Sorts fields and maps, and omits default values. Packs each Any of an unknown type, and unpacks
// those that are packed. Throws a FormatError.
std::string canonical_protobuf_bytes(google::protobuf::Message& message, std::size_t depth = 0);
// Replaces each packed Any in the library's compact JSON.
std::string with_opaque_members(std::string const& json);

}  // namespace odradek::kafka::serving
