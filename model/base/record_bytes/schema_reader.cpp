#include "model/base/record_bytes/schema_reader.h"

#include <optional>
#include <vector>

#include <fmt/format.h>

#include "model/base/protocol/directory_id.h"
#include "model/base/text/encodings.h"
#include "model/base/text/utf8.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

// ConsumerProtocolSubscription.json, ConsumerProtocolAssignment.json.
constexpr char const* consumer_subscription =
    "topics []string; userData bytes?; ownedPartitions []{ topic string; partitions []int32 } 1+;"
    "generationId int32 2+; rackId string? 3+";
constexpr char const* consumer_assignment =
    "assignedPartitions []{ topic string; partitions []int32 }; userData bytes?";

struct Field {
    std::string name;
    std::string type;  // Empty: a structure.
    bool array{false};
    bool nullable{false};
    std::int16_t since{0};
    std::int16_t until{0x7fff};
    bool in(std::int16_t version) const { return version >= since && version <= until; }
    int tag{-1};
    std::string otherwise;  // The default of a tagged field, as JSON.
    std::vector<Field> fields;
};

// Reads a row's fields. The rows are ours: what is wrong with one is a bug.
class SchemaParser {
public:
    explicit SchemaParser(std::string_view text) : text_(text) {}

    std::vector<Field> fields()
    {
        std::vector<Field> fields;
        while (!peek().empty() && peek() != "}") {
            Field field;
            field.name = take();
            std::string type(take());
            if (type.starts_with("[]")) {
                field.array = true;
                type.erase(0, 2);
            }
            if (type.starts_with("?")) {
                field.nullable = true;
                type.erase(0, 1);
            }
            if (type.ends_with("?")) {
                field.nullable = true;
                type.pop_back();
            }
            if (type == "{") {
                field.fields = this->fields();
                ENSURE(take() == "}", "a struct in a schema must have a closing brace");
                type.clear();
            }
            field.type = type;
            if (std::string_view const versions = peek(); is_versions(versions)) {
                field.since = static_cast<std::int16_t>(versions.front() - '0');
                if (versions.back() != '+')
                    field.until = static_cast<std::int16_t>(versions.back() - '0');
                take();
            }
            if (peek() == "tag") {
                take();
                field.tag = take()[0] - '0';
                field.otherwise = take();
            }
            fields.push_back(std::move(field));
            if (peek() == ";")
                take();
        }
        return fields;
    }

private:
    // "2+", "0-1", "1".
    static bool is_versions(std::string_view word)
    {
        return !word.empty() && word.front() >= '0' && word.front() <= '9';
    }
    // Words, and ; { } on their own; "[]{" is "[]" before a structure.
    std::string_view peek()
    {
        while (at_ < text_.size() && text_[at_] == ' ')
            ++at_;
        std::size_t end = at_;
        while (end < text_.size() && text_[end] != ' ' && text_[end] != ';') {
            ++end;
            if (text_[end - 1] == '{' || text_[end - 1] == '}')
                break;
        }
        if (end == at_ && at_ < text_.size())
            ++end;
        return text_.substr(at_, end - at_);
    }
    std::string_view take()
    {
        std::string_view const word = peek();
        at_ += word.size();
        return word;
    }

    std::string_view text_;
    std::size_t at_{0};
};

std::string value_json(Field const& field, ByteReader& in, Encoding is);

std::string structure_json(std::vector<Field> const& fields, ByteReader& in, Encoding is)
{
    std::vector<std::string> values(fields.size());
    for (std::size_t i = 0; i < fields.size() && in.good(); ++i)
        if (fields[i].tag < 0 && fields[i].in(is.version))
            values[i] = value_json(fields[i], in, is);
    std::vector<std::string> unknown;
    std::uint64_t const tagged = is.flexible ? in.unsigned_varint() : 0;
    for (std::uint64_t n = 0; n < tagged && in.good(); ++n) {
        std::uint64_t const tag = in.unsigned_varint();
        std::uint64_t const size = in.unsigned_varint();
        std::uint64_t const begin = in.position();
        ByteReader field_in(in.take(size, "a tagged field"), begin);
        if (!in.good())
            break;
        bool known = false;
        for (std::size_t i = 0; i < fields.size(); ++i) {
            if (fields[i].tag < 0 || static_cast<std::uint64_t>(fields[i].tag) != tag ||
                !fields[i].in(is.version))
                continue;
            known = true;
            values[i] = value_json(fields[i], field_in, is);
            if (values[i] == fields[i].otherwise)
                values[i].clear();
            if (field_in.good() && field_in.left() != 0)
                field_in.fail("unexpected bytes after a tagged field");
            if (!field_in.good())
                in.fail_at(field_in.problem()->position, field_in.problem()->what);
        }
        if (!known)
            unknown.push_back(fmt::format("\"tag {}\":\"{} bytes\"", tag, size));
    }
    std::string json = "{";
    auto const add = [&](std::string const& text) { json += (json.size() > 1 ? "," : "") + text; };
    for (std::size_t i = 0; i < fields.size(); ++i)
        if (!values[i].empty())
            add(fmt::format("\"{}\":{}", fields[i].name, values[i]));
    for (std::string const& text : unknown)
        add(text);
    return json + "}";
}

// How many follow, of a string, bytes or an array; nothing: null.
std::optional<std::uint64_t> length_of(Field const& field, ByteReader& in, bool flexible,
                                       bool is_string)
{
    std::int64_t length = 0;
    if (flexible)
        length = static_cast<std::int64_t>(in.unsigned_varint()) - 1;
    else
        length = is_string ? in.i16() : in.i32();
    if (length >= 0)
        return static_cast<std::uint64_t>(length);
    if (!field.nullable)
        in.fail(fmt::format("{} must not be null", field.name));
    return std::nullopt;
}

// What a member of a group tells of itself is a message in a field: a version, then a row that is
// named. What cannot be read so is given as bytes.
std::string embedded_json(Field const& field, std::string_view bytes)
{
    constexpr std::int16_t newest = 3;
    ByteReader in(bytes);
    std::int16_t const version = in.i16();
    if (in.good() && version >= 0 && version <= newest) {
        std::string json =
            read_as_json(field.type == "subscription" ? consumer_subscription : consumer_assignment,
                         in, {version, false});
        if (in.good())
            return json;
    }
    return "\"" + base64(bytes) + "\"";
}

std::string plain_json(Field const& field, ByteReader& in, bool flexible)
{
    std::string const& type = field.type;
    if (type == "bool")
        return in.i8() != 0 ? "true" : "false";
    if (type == "int8")
        return std::to_string(in.i8());
    if (type == "int16")
        return std::to_string(in.i16());
    if (type == "uint16")
        return std::to_string(static_cast<std::uint16_t>(in.i16()));
    if (type == "int32")
        return std::to_string(in.i32());
    if (type == "int64")
        return std::to_string(in.i64());
    if (type == "float64")
        return fmt::format("\"0x{:016x}\"", static_cast<std::uint64_t>(in.i64()));
    if (type == "uuid") {
        auto const most = static_cast<std::uint64_t>(in.i64());
        auto const least = static_cast<std::uint64_t>(in.i64());
        return "\"" + to_string(DirectoryId{most, least}) + "\"";
    }
    bool const is_string = type == "string";
    ENSURE(is_string || type == "bytes" || type == "subscription" || type == "assignment",
           "a schema must use only known types");
    auto const length = length_of(field, in, flexible, is_string);
    if (!length)
        return "null";
    std::string_view const bytes = in.take(*length, field.name);
    if (is_string)
        return "\"" + json_escaped(bytes) + "\"";
    return type == "bytes" ? "\"" + base64(bytes) + "\"" : embedded_json(field, bytes);
}

std::string value_json(Field const& field, ByteReader& in, Encoding is)
{
    // A structure that may be null says first whether it is there.
    if (field.type.empty() && field.nullable && !field.array &&
        (field.tag >= 0 ? in.unsigned_varint() == 0 : in.i8() < 0))
        return "null";
    auto const one = [&] {
        return field.type.empty() ? structure_json(field.fields, in, is)
                                  : plain_json(field, in, is.flexible);
    };
    if (!field.array)
        return one();
    auto const length = length_of(field, in, is.flexible, false);
    if (!length)
        return "null";
    if (*length > in.left()) {
        in.fail(fmt::format("{} declares {} entries, but only {} bytes remain", field.name, *length,
                            in.left()));
        return {};
    }
    std::string json = "[";
    for (std::uint64_t i = 0; i < *length && in.good(); ++i)
        json += (i > 0 ? "," : "") + one();
    return json + "]";
}

}  // namespace

std::string read_as_json(std::string_view schema, ByteReader& in, Encoding encoding)
{
    return structure_json(SchemaParser(schema).fields(), in, encoding);
}

std::string json_escaped(std::string_view text)
{
    std::string json;
    for (char const c : valid_utf8(text)) {
        if (c == '"' || c == '\\')
            json += '\\';
        if (static_cast<unsigned char>(c) < 0x20)
            json += fmt::format("\\u{:04x}", static_cast<int>(c));
        else
            json += c;
    }
    return json;
}

}  // namespace odradek::kafka
