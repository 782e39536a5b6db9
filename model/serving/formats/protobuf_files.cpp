#include "model/serving/formats/protobuf_files.h"

#include <algorithm>
#include <array>
#include <string_view>

#include <fmt/format.h>
#include <google/protobuf/compiler/parser.h>
#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/io/tokenizer.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>

#include "model/serving/formats/protobuf_library.h"
#include "model/serving/programs/program_text.h"

namespace odradek::kafka::wire {

namespace {

namespace protobuf = google::protobuf;

// Serializers expect every registry to know these files, and those of the library itself.
constexpr std::array<std::pair<std::string_view, std::string_view>, 7> registry_protobuf_files{{
    {"confluent/meta.proto", R"(package confluent; import "google/protobuf/descriptor.proto";
        message Meta { string doc = 1; map<string, string> params = 2; repeated string tags = 3; }
        extend google.protobuf.FileOptions { Meta file_meta = 1088; }
        extend google.protobuf.MessageOptions { Meta message_meta = 1088; }
        extend google.protobuf.FieldOptions { Meta field_meta = 1088; }
        extend google.protobuf.EnumOptions { Meta enum_meta = 1088; }
        extend google.protobuf.EnumValueOptions { Meta enum_value_meta = 1088; })"},
    {"confluent/type/decimal.proto", R"(package confluent.type;
        message Decimal { bytes value = 1; uint32 precision = 2; int32 scale = 3; })"},
    {"google/type/date.proto",
     "package google.type; message Date { int32 year = 1; int32 month = 2; int32 day = 3; }"},
    {"google/type/decimal.proto", "package google.type; message Decimal { string value = 1; }"},
    {"google/type/latlng.proto",
     "package google.type; message LatLng { double latitude = 1; double longitude = 2; }"},
    {"google/type/money.proto", R"(package google.type;
        message Money { string currency_code = 1; int64 units = 2; int32 nanos = 3; })"},
    {"google/type/timeofday.proto", R"(package google.type; message TimeOfDay {
        int32 hours = 1; int32 minutes = 2; int32 seconds = 3; int32 nanos = 4; })"},
}};

std::string_view registry_protobuf_text(std::string_view name)
{
    for (auto const& [known, text] : registry_protobuf_files)
        if (known == name)
            return text;
    return {};
}

// Keeps the first error of the parser or of the pool.
struct ProtobufErrors final : protobuf_library::ErrorCollector {
    std::string first;

    void on_syntax_error(int line, int column, std::string_view message) override
    {
        if (first.empty())
            first = fmt::format(":{}:{}: {}", line + 1, column + 1, message);
    }
    void on_element_error(std::string_view element, std::string_view message) override
    {
        if (first.empty())
            first = fmt::format(": {}: {}", element, message);
    }
    [[noreturn]] void raise(SchemaFile const& file) const
    {
        std::string_view text = first;
        text.remove_suffix(text.ends_with('.') ? 1 : 0);
        throw FormatError(file.name + printable_line(text, 300));
    }
};

// The parser recurses without a limit.
void check_protobuf_nesting(SchemaFile const& file)
{
    ProtobufErrors ignored;
    protobuf::io::ArrayInputStream input(file.text.data(), static_cast<int>(file.text.size()));
    protobuf::io::Tokenizer tokens(&input, &ignored);
    for (std::size_t depth = 0; tokens.Next();) {
        std::string const& token = tokens.current().text;
        if ((token == "{" || token == "<") && ++depth > max_value_depth)
            throw FormatLimitError(
                fmt::format("{} is nested deeper than {} levels", file.name, max_value_depth));
        if ((token == "}" || token == ">") && depth > 0)
            --depth;
    }
}

protobuf::FileDescriptorProto parse_protobuf_file(SchemaFile const& file)
{
    // The library would print to stderr about invalid input.
    [[maybe_unused]] static bool const is_silent = (protobuf_library::silence_log(), true);
    protobuf::FileDescriptorProto parsed;
    std::string serialized;
    if (!protobuf_library::Base64Unescape(file.text, &serialized) ||
        !parsed.ParseFromString(serialized)) {
        check_protobuf_nesting(file);
        parsed.Clear();
        ProtobufErrors errors;
        protobuf::io::ArrayInputStream input(file.text.data(), static_cast<int>(file.text.size()));
        protobuf::io::Tokenizer tokens(&input, &errors);
        protobuf::compiler::Parser parser;
        parser.RecordErrorsTo(&errors);
        if (!parser.Parse(&tokens, &parsed) || !errors.first.empty())
            errors.raise(file);
    }
    parsed.clear_source_code_info();
    parsed.set_name(file.name);
    return parsed;
}

protobuf::FileDescriptor const& add_protobuf_file(protobuf::DescriptorPool& pool,
                                                  protobuf::FileDescriptorProto const& parsed)
{
    for (std::string const& name : parsed.dependency()) {
        if (pool.FindFileByName(name) != nullptr)
            continue;
        if (!is_built_in_protobuf_file(name))
            throw FormatError(fmt::format("{} imports {}, which is not among its references",
                                          parsed.name(), printable_line(name, 200)));
        protobuf::FileDescriptorProto imported;
        if (std::string_view const text = registry_protobuf_text(name); !text.empty())
            imported = parse_protobuf_file({name, fmt::format("syntax = \"proto3\"; {}", text)});
        else
            protobuf::DescriptorPool::generated_pool()->FindFileByName(name)->CopyTo(&imported);
        add_protobuf_file(pool, imported);
    }
    ProtobufErrors errors;
    protobuf::FileDescriptor const* const built = pool.BuildFileCollectingErrors(parsed, &errors);
    if (built == nullptr)
        errors.raise({parsed.name(), {}});
    return *built;
}

protobuf::FileDescriptor const& add_protobuf_files(protobuf::DescriptorPool& pool,
                                                   std::vector<SchemaFile> const& files)
{
    // A newer copy of a built-in file may use syntax that this library does not know.
    for (std::size_t i = 0; i + 1 < files.size(); ++i)
        if (!files[i].name.starts_with("google/protobuf/") ||
            !is_built_in_protobuf_file(files[i].name))
            add_protobuf_file(pool, parse_protobuf_file(files[i]));
    return add_protobuf_file(pool, parse_protobuf_file(files.back()));
}

}  // namespace

bool is_built_in_protobuf_file(std::string const& name)
{
    return !registry_protobuf_text(name).empty() ||
           protobuf::DescriptorPool::generated_pool()->FindFileByName(name) != nullptr;
}

std::vector<std::string> protobuf_imports(SchemaFile const& file)
{
    protobuf::FileDescriptorProto const parsed = parse_protobuf_file(file);
    return {parsed.dependency().begin(), parsed.dependency().end()};
}

protobuf::FileDescriptor const& build_protobuf_files(protobuf::DescriptorPool& pool,
                                                     std::vector<SchemaFile> const& files)
{
#if GOOGLE_PROTOBUF_VERSION < 4022000
    try {
        return add_protobuf_files(pool, files);
    } catch (protobuf::FatalException const& error) {
        throw FormatError(files.back().name + ": " + printable_line(error.message(), 300));
    }
#else
    return add_protobuf_files(pool, files);
#endif
}

}  // namespace odradek::kafka::wire
