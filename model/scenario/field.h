// Each field of a scenario file is declared once, in a row with its name, description, member, type
// and range. The rows drive the parser (decoder.h), the writer (write.h) and the JSON schema
// (schema.cpp). Each section of the file has its table in a fields_*.cpp:
//
//     field<&Run::duration>("duration", "How long the workloads and faults go on."),
//
// A field's default is the member's initial value. Checks that span several fields are next to the
// table.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <variant>
#include <vector>

#include "model/scenario/json.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

class Decoder;
class Fields;
struct FieldRow;
struct Shape;

// The parser, writer and schema of one value type.
struct FieldType {
    // Parses the value into `into`. Reports an error and returns false if it is invalid.
    bool (*read)(Decoder& decoder, Node const& node, FieldRow const& field, void* into);
    Node (*write)(FieldRow const& field, void const* from);  // A null node omits the field.
    std::string_view schema;                                 // JSON, or "#name" of a definition.
    Shape const* or_object{nullptr};                         // An alternative object form.
};

// Type-erased access to an optional or vector member.
struct Holder {
    bool many;
    void* (*add)(void* member);
    void (*drop)(void* member);                            // Removes the last element.
    void const* (*at)(void const* member, std::size_t i);  // Returns null past the end.
};

struct FieldRow {
    std::string_view name;  // Empty: the fields of `shape` are inlined in the parent.
    std::string_view doc;
    void* (*in)(void* object);  // Returns the member's address.
    FieldType const* type{nullptr};
    Shape const* shape{nullptr};  // Replaces `type` for a nested object.
    Holder const* holder{nullptr};
    std::int64_t least{std::numeric_limits<std::int64_t>::min()};
    std::int64_t most{std::numeric_limits<std::int64_t>::max()};
    std::string_view names{};    // The values of a choice, in enum order.
    char const* hint{nullptr};   // If set, the field is required; this is the error's hint.
    std::uint64_t kinds{~0ULL};  // Bit mask of the object kinds that have this field.
    bool is_quiet{false};        // Written only if it differs from the default.
    bool has_default{true};      // Whether the schema can state a default.
    bool has_effect{true};       // False: an obsolete field, ignored with a warning.

    constexpr FieldRow as(FieldType const& value_type) const
    {
        FieldRow row = *this;
        row.type = &value_type;
        return row;
    }
    constexpr FieldRow as(Shape const& nested) const
    {
        FieldRow row = *this;
        row.shape = &nested;
        return row;
    }
    // The type parses the whole member, even an optional or a vector.
    constexpr FieldRow whole(FieldType const& value_type) const
    {
        FieldRow row = as(value_type);
        row.holder = nullptr;
        return row;
    }
    constexpr FieldRow within(std::int64_t from, std::int64_t to) const
    {
        FieldRow row = *this;
        row.least = from;
        row.most = to;
        return row;
    }
    constexpr FieldRow from(std::int64_t smallest) const { return within(smallest, most); }
    // Makes the field a choice. The names are separated by spaces, in enum order.
    constexpr FieldRow words(std::string_view choice_names) const;
    // Makes the field required. `example` is the hint if it is missing.
    constexpr FieldRow needed(char const* example) const
    {
        FieldRow row = *this;
        row.hint = example;
        return row;
    }
    // Omits the field from the output while it has its default value.
    constexpr FieldRow quiet() const
    {
        FieldRow row = *this;
        row.is_quiet = true;
        return row;
    }
    // Marks a field whose default depends on other fields.
    constexpr FieldRow varies() const
    {
        FieldRow row = *this;
        row.has_default = false;
        return row;
    }
    // Restricts the field to objects of these kinds (see Shape::by_kind).
    template <class... Kind>
    constexpr FieldRow only(Kind... of) const
    {
        FieldRow row = *this;
        row.kinds = ((std::uint64_t{1} << static_cast<unsigned>(of)) | ...);
        return row;
    }
    // Restricts the field to objects of all other kinds.
    template <class... Kind>
    constexpr FieldRow but(Kind... of) const
    {
        FieldRow row = only(of...);
        row.kinds = ~row.kinds;
        return row;
    }
};

// One alternative of a variant.
struct Alternative {
    Shape const* shape;
    void* (*make)(void* variant);
    void const* (*in)(void const* variant);  // Returns null if another alternative is active.
};

// An object with fields.
struct Shape {
    std::string_view what;  // With its article, for messages: "a producer".
    std::span<FieldRow const> fields;
    std::span<Alternative const> ways{};  // Alternatives, each identified by its first field.
    void const* (*fresh)(){nullptr};      // Returns an object with default values.
    // Validates the rules that span several fields. Returns false to discard the object.
    bool (*check)(Decoder& decoder, Fields& fields, void* object){nullptr};
    // Removes the fields that should not be written for this object.
    void (*tidy)(void const* object, Node& written){nullptr};
    bool by_kind{false};         // The first field determines which other fields apply.
    bool has_notes{false};       // Accepts comment fields: `_why`, `x-...`.
    std::string_view rules{};    // Additional schema keywords, as members of a JSON object.
    std::string_view none{};     // The error message if none of `ways` matches.
    std::string_view example{};  // The hint for that error.

    // The bit of the object's kind in `FieldRow::kinds`.
    std::uint64_t kind_of(void const* object) const;

    constexpr Shape kinds() const
    {
        Shape result = *this;
        result.by_kind = true;
        return result;
    }
    // Takes the defaults from this object.
    constexpr Shape like(void const* (*object)()) const
    {
        Shape result = *this;
        result.fresh = object;
        return result;
    }
    constexpr Shape notes() const
    {
        Shape result = *this;
        result.has_notes = true;
        return result;
    }
    constexpr Shape schema(std::string_view extra_rules) const
    {
        Shape result = *this;
        result.rules = extra_rules;
        return result;
    }
    template <class T, void (*Tidy)(T const&, Node&)>
    constexpr Shape tidied() const
    {
        Shape result = *this;
        result.tidy = [](void const* object, Node& written) {
            Tidy(*static_cast<T const*>(object), written);
        };
        return result;
    }
};

// ---- Types of values: types.cpp

namespace types {
extern FieldType const text;
extern FieldType const truth;
extern FieldType const int32;
extern FieldType const int64;
extern FieldType const choice;       // One of `names`, stored as an enum or a bool.
extern FieldType const yes_or_no;    // Also one of `names`, and the first means true.
extern FieldType const thousandths;  // A decimal.
extern FieldType const share;        // A weight.
extern FieldType const probability;
extern FieldType const duration;
extern FieldType const signed_duration;
extern FieldType const poll_timeout;
extern FieldType const size;        // With a unit.
extern FieldType const value_size;  // The same, or a number of bytes; at most 1 GB.
extern FieldType const bandwidth;
extern FieldType const pace;  // optional<Rate>: nullopt is "unlimited".
extern FieldType const spec;  // DurationSpec: a duration or a distribution.
extern FieldType const selector;
extern FieldType const condition;
extern FieldType const seek_to;
extern FieldType const kafka_version;
extern FieldType const server_config;
extern FieldType const topic_config;
extern FieldType const group_config;
extern FieldType const producer_config;
extern FieldType const consumer_config;
extern FieldType const used_topic;  // References to names that must be declared.
extern FieldType const used_workload;
extern FieldType const used_rack;
extern FieldType const topic_range;  // std::vector<std::string>: "t-[0-3]".
extern FieldType const topic_ranges;
extern FieldType const group_name;
extern FieldType const broker;
extern FieldType const brokers;  // std::vector<std::int32_t>: the replicas of one partition.
}  // namespace types

// The default field type for a member of type T.
template <class T>
constexpr FieldType const* default_field_type()
{
    if constexpr (std::is_same_v<T, std::string>)
        return &types::text;
    else if constexpr (std::is_same_v<T, bool>)
        return &types::truth;
    else if constexpr (std::is_same_v<T, std::int32_t>)
        return &types::int32;
    else if constexpr (std::is_same_v<T, std::int64_t>)
        return &types::int64;
    else if constexpr (std::is_same_v<T, Probability>)
        return &types::probability;
    else if constexpr (std::is_same_v<T, sim::Duration>)
        return &types::duration;
    else if constexpr (std::is_same_v<T, Bandwidth>)
        return &types::bandwidth;
    else if constexpr (std::is_same_v<T, DurationSpec>)
        return &types::spec;
    else if constexpr (std::is_same_v<T, Selector>)
        return &types::selector;
    else if constexpr (std::is_same_v<T, Condition>)
        return &types::condition;
    else if constexpr (std::is_same_v<T, SeekTo>)
        return &types::seek_to;
    else
        return nullptr;
}

// The name of a choice's value; empty if it has none.
std::string_view name_of_choice(FieldRow const& field, void const* value);
std::vector<std::string_view> names_of_choice(FieldRow const& field);

// ---- Row builders

constexpr FieldRow FieldRow::words(std::string_view choice_names) const
{
    FieldRow row = as(types::choice);
    row.names = choice_names;
    return row;
}

template <class T>
struct MemberOf;
template <class Object, class Value>
struct MemberOf<Value Object::*> {
    using object = Object;
    using value = Value;
};

template <class T>
T& inside(T& member)
{
    return member;
}
template <class T>
T& inside(std::optional<T>& member)
{
    return member ? *member : member.emplace();
}

template <auto First, auto... Rest>
void* member_at(void* object)
{
    auto* const at = static_cast<typename MemberOf<decltype(First)>::object*>(object);
    if constexpr (sizeof...(Rest) == 0)
        return &(at->*First);
    else
        return member_at<Rest...>(&inside(at->*First));
}

template <class T>
struct HolderOf {
    using value = T;
    static constexpr Holder const* is = nullptr;
};

template <class T>
struct HolderOf<std::optional<T>> {
    using value = T;
    static void* add(void* member) { return &static_cast<std::optional<T>*>(member)->emplace(); }
    static void drop(void* member) { static_cast<std::optional<T>*>(member)->reset(); }
    static void const* at(void const* member, std::size_t i)
    {
        auto const& value = *static_cast<std::optional<T> const*>(member);
        return value && i == 0 ? &*value : nullptr;
    }
    static constexpr Holder holder{false, add, drop, at};
    static constexpr Holder const* is = &holder;
};

template <class T>
struct HolderOf<std::vector<T>> {
    using value = T;
    static void* add(void* member) { return &static_cast<std::vector<T>*>(member)->emplace_back(); }
    static void drop(void* member) { static_cast<std::vector<T>*>(member)->pop_back(); }
    static void const* at(void const* member, std::size_t i)
    {
        auto const& values = *static_cast<std::vector<T> const*>(member);
        return i < values.size() ? &values[i] : nullptr;
    }
    static constexpr Holder holder{true, add, drop, at};
    static constexpr Holder const* is = &holder;
};

// A member of the object, or a member of its member.
template <auto... Path>
constexpr FieldRow field(std::string_view name, std::string_view doc)
{
    using Values = std::tuple<typename MemberOf<decltype(Path)>::value...>;
    using Traits = HolderOf<std::tuple_element_t<sizeof...(Path) - 1, Values>>;
    return {.name = name,
            .doc = doc,
            .in = &member_at<Path...>,
            .type = default_field_type<typename Traits::value>(),
            .holder = Traits::is};
}

// A field that sets several members. Its type reads and writes the whole object.
constexpr FieldRow several(std::string_view name, std::string_view doc, FieldType const& type)
{
    return {.name = name, .doc = doc, .in = [](void* object) { return object; }, .type = &type};
}

// Inlines the fields of a member in the enclosing object.
template <auto Member>
constexpr FieldRow among(Shape const& shape)
{
    return {.name = {}, .doc = {}, .in = &member_at<Member>, .shape = &shape};
}

// An obsolete field, which is ignored with a warning.
constexpr FieldRow without_effect(std::string_view name)
{
    return {.name = name, .doc = {}, .in = nullptr, .has_effect = false};
}

template <class T>
constexpr Shape shape(std::string_view what, std::span<FieldRow const> fields)
{
    Shape result{.what = what, .fields = fields};
    result.fresh = []() -> void const* {
        static T const defaults{};
        return &defaults;
    };
    return result;
}

template <class T, bool (*Check)(Decoder&, Fields&, T&)>
constexpr Shape shape(std::string_view what, std::span<FieldRow const> fields)
{
    Shape result = shape<T>(what, fields);
    result.check = [](Decoder& decoder, Fields& values, void* object) {
        return Check(decoder, values, *static_cast<T*>(object));
    };
    return result;
}

template <class Variant, class T>
constexpr Alternative alternative(Shape const& shape)
{
    return {.shape = &shape,
            .make = [](void* variant) -> void* {
                return &static_cast<Variant*>(variant)->template emplace<T>();
            },
            .in = [](void const* variant) -> void const* {
                return std::get_if<T>(static_cast<Variant const*>(variant));
            }};
}

}  // namespace odradek::kafka
