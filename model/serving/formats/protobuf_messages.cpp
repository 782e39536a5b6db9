#include "model/serving/formats/protobuf_messages.h"

#include <memory>

#include <fmt/format.h>
#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>

#include "model/serving/formats/format.h"

namespace odradek::kafka::serving {

namespace {

namespace protobuf = google::protobuf;

void rewrite_protobuf_any(protobuf::Message& any, std::size_t depth)
{
    protobuf::Reflection const& access = *any.GetReflection();
    protobuf::Descriptor const& fields = *any.GetDescriptor();
    std::string const url = access.GetString(any, fields.field(0));
    std::string const bytes = access.GetString(any, fields.field(1));
    if (url == opaque_any_url) {
        if (!any.ParseFromString(bytes))
            throw FormatError("it has an invalid Any");
    } else if (protobuf::Descriptor const* const type = protobuf_type_at(fields, url)) {
        std::unique_ptr<protobuf::Message> const payload{
            access.GetMessageFactory()->GetPrototype(type)->New()};
        if (!payload->ParsePartialFromString(bytes))
            throw FormatError(fmt::format("an Any has an invalid {}", type->full_name()));
        access.SetString(&any, fields.field(1), canonical_protobuf_bytes(*payload, depth + 1));
    } else if (!url.empty()) {
        access.SetString(&any, fields.field(1), any.SerializeAsString());
        access.SetString(&any, fields.field(0), std::string{opaque_any_url});
    }
}

// Also checks the fields, because a user's file could define its own google.protobuf.Any.
bool is_protobuf_any(protobuf::Descriptor const& type)
{
    auto const is_text = [&](int index) {
        return type.field(index)->cpp_type() == protobuf::FieldDescriptor::CPPTYPE_STRING &&
               !type.field(index)->is_repeated();
    };
    return type.full_name() == "google.protobuf.Any" && type.field_count() == 2 && is_text(0) &&
           is_text(1);
}

void rewrite_protobuf_payloads(protobuf::Message& message, std::size_t depth)
{
    if (depth > 2 * max_value_depth)  // A map's entry is a message too.
        throw FormatLimitError(fmt::format("it is nested deeper than {} levels", max_value_depth));
    if (is_protobuf_any(*message.GetDescriptor()))
        rewrite_protobuf_any(message, depth);
    for (protobuf::Message* const child : protobuf_submessages(message))
        rewrite_protobuf_payloads(*child, depth + 1);
}

}  // namespace

std::vector<protobuf::Message*> protobuf_submessages(protobuf::Message& message)
{
    protobuf::Reflection const& access = *message.GetReflection();
    std::vector<protobuf::FieldDescriptor const*> fields;
    access.ListFields(message, &fields);
    std::vector<protobuf::Message*> children;
    for (protobuf::FieldDescriptor const* const field : fields) {
        if (field->message_type() == nullptr)
            continue;
        if (!field->is_repeated())
            children.push_back(access.MutableMessage(&message, field));
        for (int i = 0; field->is_repeated() && i < access.FieldSize(message, field); ++i)
            children.push_back(access.MutableRepeatedMessage(&message, field, i));
    }
    return children;
}

protobuf::Descriptor const* protobuf_type_at(protobuf::Descriptor const& any,
                                             std::string const& url)
{
    constexpr std::string_view prefix = "type.googleapis.com/";
    return url.starts_with(prefix)
               ? any.file()->pool()->FindMessageTypeByName(url.substr(prefix.size()))
               : nullptr;
}

std::string canonical_protobuf_bytes(protobuf::Message& message, std::size_t depth)
{
    message.DiscardUnknownFields();
    rewrite_protobuf_payloads(message, depth);
    std::string bytes;
    {
        protobuf::io::StringOutputStream stream(&bytes);
        protobuf::io::CodedOutputStream output(&stream);
        output.SetSerializationDeterministic(true);
        if (!message.SerializePartialToCodedStream(&output))
            throw FormatLimitError("it is too large");
    }
    return bytes;
}

// A plain text search is safe: both patterns have quotes, which a JSON string would escape.
std::string with_opaque_members(std::string const& json)
{
    std::string const url = fmt::format(R"("{}","url":)", opaque_any_url);
    constexpr std::string_view value = R"(,"value":)";
    std::string result;
    for (std::size_t done = 0;;) {
        std::size_t const begin = json.find(url, done);
        std::size_t const end = json.find(value, begin);
        if (end == std::string::npos)
            return result.append(json, done);
        result.append(json, done, begin - done);
        result.append(json, begin + url.size(), end - begin - url.size());
        result += fmt::format(R"(,"{}":)", opaque_bytes_member);
        done = end + value.size();
    }
}

}  // namespace odradek::kafka::serving
