// Converts between JSON and Avro datums.
#include <algorithm>
#include <charconv>
#include <cmath>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "model/base/text/datetime.h"
#include "model/base/text/utf8.h"
#include "model/scenario/decoder.h"
#include "model/serving/formats/avro_datum.h"
#include "model/serving/formats/exact_number.h"
#include "model/serving/formats/json_values.h"

namespace odradek::kafka::serving {

namespace {

__extension__ using UnscaledDecimal = __int128;
constexpr std::int64_t max_decimal_digits = 38;
constexpr double float_overflow = 0x1.ffffffp127;  // Smaller numbers round to a finite float.

bool is_avro_decimal(AvroType const& type)
{
    return type.logical_type == "decimal" && type.precision <= max_decimal_digits;
}

// Big-endian two's complement. Empty unless the text is a number within the precision and scale.
std::optional<std::string> decimal_bytes(AvroType const& type, std::string_view text)
{
    auto const given = ExactNumber::parse(text);
    if (!given || given->exponent < -type.scale ||
        given->integer_digits() > type.precision - type.scale)
        return std::nullopt;
    UnscaledDecimal number = 0;
    auto const zeros = static_cast<std::size_t>(given->exponent + type.scale);
    for (char const digit : given->digits + std::string(zeros, '0'))
        number = number * 10 + (given->is_negative ? '0' - digit : digit - '0');
    std::string bytes;
    for (bool is_complete = false; !is_complete || bytes.size() < type.fixed_bytes; number >>= 8) {
        bytes += static_cast<char>(number & 0xff);
        is_complete = number >= INT8_MIN && number <= INT8_MAX;
    }
    std::ranges::reverse(bytes);
    return bytes;
}

// Empty if the number needs more than 128 bits.
std::string decimal_text(AvroType const& type, std::string_view bytes)
{
    UnscaledDecimal number = !bytes.empty() && (bytes.front() & 0x80) != 0 ? -1 : 0;
    for (char const byte : bytes) {
        if (UnscaledDecimal const top = number >> 119; top != 0 && top != -1)
            return {};
        number = number * 256 + static_cast<unsigned char>(byte);
    }
    std::string digits = fmt::format("{}", number);
    std::size_t const sign = number < 0 ? 1 : 0;
    auto const scale = static_cast<std::size_t>(type.scale);
    digits.insert(sign, scale + 1 - std::min(scale + 1, digits.size() - sign), '0');
    return scale == 0 ? digits : digits.insert(digits.size() - scale, ".");
}

// As in Avro's JSON encoding, each character up to U+00FF stands for one byte.
std::optional<std::string> bytes_of_characters(std::string_view text)
{
    std::string bytes;
    for (std::size_t i = 0; i < text.size(); ++i) {
        auto const first = static_cast<unsigned char>(text[i]);
        if (first >= 0x80 && (first > 0xc3 || i + 1 == text.size()))
            return std::nullopt;
        bytes += static_cast<char>(first < 0x80 ? first : first << 6 | (text[++i] & 0x3f));
    }
    return bytes;
}

// The time since 1970 in the unit of the logical type. Empty if that would drop digits.
std::optional<std::int64_t> avro_time_units(std::string const& logical, std::string text)
{
    std::size_t const digits = logical.ends_with("nanos") ? 9 : logical.ends_with("micros") ? 6 : 3;
    std::size_t const point = std::min(text.find('.'), text.size());
    std::string fraction = text.substr(point, text.find_first_of("Z+-", point) - point);
    auto const ms = datetime_ms(text.erase(point, fraction.size()));
    if (!ms || fraction.find_first_not_of('0', digits + 1) != std::string::npos)
        return std::nullopt;
    fraction.resize(digits + 1, '0');
    std::int64_t units = *ms / 1000;
    for (char const digit : fraction.substr(1))
        if (digit < '0' || digit > '9' || __builtin_mul_overflow(units, 10, &units) ||
            __builtin_add_overflow(units, digit - '0', &units))
            return std::nullopt;
    return units;
}

std::optional<std::int64_t> avro_integer(AvroType const& type, Node const& value)
{
    constexpr std::int64_t day_ms = 86'400'000;
    std::string const& logical = type.logical_type;
    if (value.kind == Node::Kind::number) {
        auto const number = ExactNumber::parse(value.text);
        return number ? number->to_integer() : std::nullopt;
    }
    if (value.kind != Node::Kind::string)
        return std::nullopt;
    if (logical.starts_with("time-") && value.text.find(':') == 2 &&
        value.text.find_first_of("+-") == std::string::npos)
        return avro_time_units(logical, "1970-01-01T" + value.text);
    bool const is_date = logical == "date";
    if (!is_date && logical.find("timestamp-") == std::string::npos)
        return placeholder_number(value);
    auto const units =
        avro_time_units(logical, value.text + (value.text.size() == 10 ? "T00:00:00" : ""));
    return units && is_date ? *units / day_ms - (*units % day_ms < 0 ? 1 : 0) : units;
}

bool is_uuid_text(std::string_view text)
{
    return text.size() == 36 && std::ranges::count(text, '-') == 4 &&
           text.find_first_not_of("0123456789abcdefABCDEF-") == std::string_view::npos;
}

bool is_binary_uuid(AvroType const& type)
{
    return type.logical_type == "uuid" && type.fixed_bytes == 16;
}

std::string binary_uuid(std::string text)
{
    std::erase(text, '-');
    std::string bytes;
    for (std::size_t i = 0; i < text.size(); i += 2)
        bytes += static_cast<char>(std::stoi(text.substr(i, 2), nullptr, 16));
    return bytes;
}

std::string binary_uuid_text(std::string_view bytes)
{
    std::string text;
    for (std::size_t i = 0; i < bytes.size(); ++i)
        text += fmt::format("{}{:02x}", i == 4 || i == 6 || i == 8 || i == 10 ? "-" : "",
                            static_cast<unsigned char>(bytes[i]));
    return text;
}

template <class Real>
bool survives_rounding(std::string const& text)
{
    Real rounded = 0;
    std::from_chars(text.data(), text.data() + text.size(), rounded);
    return ExactNumber::parse(fmt::format("{}", rounded)) == ExactNumber::parse(text);
}

// Orders a union's branches by how much they change a number. Only a template placeholder, such as
// {id}, also fits a string.
int avro_number_loss(AvroType const& branch, std::string const& text)
{
    if (branch.kind == AVRO_DOUBLE)
        return survives_rounding<double>(text) ? 0 : 1;
    if (branch.kind == AVRO_FLOAT)
        return survives_rounding<float>(text) ? 0 : 2;
    return branch.kind == AVRO_STRING ? 3 : 0;
}

std::string expected_avro_value(AvroType const& type)
{
    if (is_avro_decimal(type))
        return fmt::format("a decimal with {} digits, {} of them after the point", type.precision,
                           type.scale);
    if (type.logical_type == "uuid")
        return R"(a UUID, such as "{uuid}")";
    if (type.kind == AVRO_FIXED)
        return fmt::format("a string of {} bytes", type.fixed_bytes);
    std::string const name = (type.kind == AVRO_RECORD ? "the record " : "the type ") + type.name;
    return type.logical_type.empty() ? name : fmt::format("{} ({})", name, type.logical_type);
}

class AvroDatumBuilder {
public:
    AvroDatum build(AvroType const& type, Node const& value, std::string const& pointer,
                    std::size_t depth)
    {
        if (depth > max_value_depth)
            throw FormatLimitError(
                fmt::format("the value is nested deeper than {} levels", max_value_depth));
        if (++values_ > max_avro_values)
            throw FormatLimitError(fmt::format("it has more than {} values", max_avro_values));
        if (type.kind == AVRO_UNION)
            return build_union(type, value, pointer, depth);
        AvroDatum datum{&type};
        if (type.kind == AVRO_RECORD && value.kind == Node::Kind::object) {
            add_fields(datum, value, pointer, depth + 1);
        } else if (type.kind == AVRO_MAP && value.kind == Node::Kind::object) {
            for (Member const& member : value.members) {
                if (member.name.find('\0') != std::string::npos)
                    throw FormatError("the key of a map cannot have a NUL character", pointer);
                datum.parts.push_back(build(*type.parts[0].type, member.value,
                                            child_pointer(pointer, member.name), depth + 1));
                datum.parts.back().key = member.name;
            }
        } else if (type.kind == AVRO_ARRAY && value.kind == Node::Kind::array) {
            for (Node const& item : value.items)
                datum.parts.push_back(build(*type.parts[0].type, item,
                                            fmt::format("{}/{}", pointer, datum.parts.size()),
                                            depth + 1));
        } else if (!set_scalar(datum, value)) {
            throw FormatError(
                type.kind == AVRO_ENUM
                    ? fmt::format(
                          "{} is not a symbol of {}; {}", json_excerpt(value), type.name,
                          choices_text({type.symbols.begin(), type.symbols.end()}, value.text))
                    : fmt::format("expected {}, not {}", expected_avro_value(type),
                                  json_excerpt(value)),
                pointer);
        }
        return datum;
    }

private:
    void add_fields(AvroDatum& datum, Node const& value, std::string const& pointer,
                    std::size_t depth)
    {
        std::vector<std::string_view> names;
        for (AvroType::Part const& field : datum.type->parts)
            names.push_back(field.name);
        for (Member const& member : value.members)
            if (std::ranges::count(names, member.name) == 0)
                throw FormatError(fmt::format("{} has no such field; {}", datum.type->name,
                                              choices_text(names, member.name)),
                                  child_pointer(pointer, member.name));
        for (AvroType::Part const& field : datum.type->parts) {
            Member const* const given = value.member(field.name);
            std::string const place = child_pointer(pointer, field.name);
            if (given == nullptr && field.default_value == nullptr)
                throw FormatError("it is missing, and has no default", place);
            bool const was_in_default = std::exchange(in_default_, in_default_ || given == nullptr);
            datum.parts.push_back(build(
                *field.type, given != nullptr ? given->value : *field.default_value, place, depth));
            in_default_ = was_in_default;
        }
    }

    // The first branch that fits wins, unless a later one keeps a number more exactly.
    AvroDatum build_union(AvroType const& type, Node const& value, std::string const& pointer,
                          std::size_t depth)
    {
        std::vector<std::pair<std::size_t, Node const*>> attempts;
        std::string names;
        for (std::size_t i = 0; i < type.parts.size(); ++i) {
            AvroType::Part const& branch = type.parts[i];
            names += (i == 0 ? "" : ", ") + branch.name;
            if (value.members.size() == 1 && value.members[0].name == branch.name)
                attempts.emplace(attempts.begin(), i, &value.members[0].value);
            if ((branch.type->kind == AVRO_NULL) == (value.kind == Node::Kind::null))
                attempts.emplace_back(i, &value);
        }
        if (value.kind == Node::Kind::number)
            std::ranges::stable_sort(attempts, {}, [&](auto const& attempt) {
                return avro_number_loss(*type.parts[attempt.first].type, value.text);
            });
        bool const was_in_default = in_default_;
        for (auto const& [index, content] : attempts)
            try {
                AvroDatum datum{&type, static_cast<std::int64_t>(index)};
                datum.parts.push_back(build(*type.parts[index].type, *content, pointer, depth));
                return datum;
            } catch (FormatLimitError const&) {
                throw;
            } catch (FormatError const&) {
                if (attempts.size() == 1)
                    throw;
                in_default_ = was_in_default;
            }
        throw FormatError(
            fmt::format("{} fits no branch of the union [{}]", json_excerpt(value), names),
            pointer);
    }

    bool set_scalar(AvroDatum& datum, Node const& value) const
    {
        AvroType const& type = *datum.type;
        bool const is_text = value.kind == Node::Kind::string;
        switch (type.kind) {
        case AVRO_NULL:
            return value.kind == Node::Kind::null;
        case AVRO_BOOLEAN:
            datum.integer = value.truth ? 1 : 0;
            return value.kind == Node::Kind::boolean;
        case AVRO_INT32:
        case AVRO_INT64: {
            std::optional<std::int64_t> const number = avro_integer(type, value);
            datum.integer = number.value_or(0);
            return number && (type.kind == AVRO_INT64 || std::in_range<std::int32_t>(*number));
        }
        case AVRO_FLOAT:
        case AVRO_DOUBLE: {
            char const* const end = value.text.data() + value.text.size();
            auto const [last, error] = std::from_chars(value.text.data(), end, datum.real);
            return error == std::errc{} && last == end &&
                   (!std::isfinite(datum.real) ||
                    ((!is_text || is_placeholder(value)) &&
                     (type.kind == AVRO_DOUBLE || std::abs(datum.real) < float_overflow)));
        }
        case AVRO_STRING:
            datum.bytes = value.text;
            return (is_text || is_placeholder(value)) &&
                   (type.logical_type != "uuid" || in_default_ || is_uuid_text(value.text));
        case AVRO_ENUM:
            datum.integer = std::ranges::find(type.symbols, value.text) - type.symbols.begin();
            return is_text && datum.integer < std::ssize(type.symbols);
        case AVRO_BYTES:
        case AVRO_FIXED: {
            bool const is_number = is_avro_decimal(type) && !(in_default_ && is_text);
            auto const bytes = is_number ? decimal_bytes(type, value.text)
                               : is_binary_uuid(type) && is_uuid_text(value.text)
                                   ? binary_uuid(value.text)
                                   : bytes_of_characters(value.text);
            datum.bytes = bytes.value_or("");
            return bytes && (is_number || is_text || is_placeholder(value)) &&
                   (type.kind == AVRO_BYTES || bytes->size() == type.fixed_bytes);
        }
        default:
            return false;
        }
    }

    std::size_t values_{0};  // Includes failed attempts, which bounds the time for nested unions.
    bool in_default_{false};
};

std::string avro_scalar_json(AvroDatum const& datum)
{
    AvroType const& type = *datum.type;
    switch (type.kind) {
    case AVRO_NULL:
        return "null";
    case AVRO_BOOLEAN:
        return datum.integer != 0 ? "true" : "false";
    case AVRO_INT32:
    case AVRO_INT64:
        return std::to_string(datum.integer);
    case AVRO_FLOAT:
    case AVRO_DOUBLE:
        if (!std::isfinite(datum.real))
            return std::isnan(datum.real) ? "\"NaN\""
                   : datum.real > 0       ? "\"Infinity\""
                                          : "\"-Infinity\"";
        return type.kind == AVRO_FLOAT ? fmt::format("{}", static_cast<float>(datum.real))
                                       : fmt::format("{}", datum.real);
    case AVRO_STRING:
        return json_quoted(datum.bytes);
    case AVRO_ENUM:
        return json_quoted(type.symbols[static_cast<std::size_t>(datum.integer)]);
    default:
        break;
    }
    if (is_binary_uuid(type))
        return json_quoted(binary_uuid_text(datum.bytes));
    std::string text = is_avro_decimal(type) ? decimal_text(type, datum.bytes) : "";
    if (!text.empty())
        return text;
    for (char const byte : datum.bytes)
        append_utf8(text, static_cast<unsigned char>(byte));
    return json_quoted(text);
}

void append_avro_json(AvroDatum const& datum, std::string& json)
{
    // Field names and symbols make the text larger than the record.
    if (json.size() > 16 * max_encoded_bytes)
        throw FormatLimitError("its JSON is larger than 32 MiB");
    avro_type_t const kind = datum.type->kind;
    if (kind == AVRO_UNION)
        return append_avro_json(datum.parts.front(), json);
    if (kind != AVRO_RECORD && kind != AVRO_MAP && kind != AVRO_ARRAY) {
        json += avro_scalar_json(datum);
        return;
    }
    json += kind == AVRO_ARRAY ? '[' : '{';
    for (std::size_t i = 0; i < datum.parts.size(); ++i) {
        json += i == 0 ? "" : ",";
        if (kind != AVRO_ARRAY)
            json += json_quoted(kind == AVRO_MAP ? datum.parts[i].key : datum.type->parts[i].name) +
                    ":";
        append_avro_json(datum.parts[i], json);
    }
    json += kind == AVRO_ARRAY ? ']' : '}';
}

}  // namespace

AvroDatum avro_datum_from_json(AvroType const& type, Node const& value)
{
    return AvroDatumBuilder{}.build(type, value, "", 0);
}

std::string avro_datum_to_json(AvroDatum const& datum)
{
    std::string json;
    append_avro_json(datum, json);
    return json;
}

}  // namespace odradek::kafka::serving
