#include "model/serving/formats/avro_datum.h"

#include <cerrno>
#include <utility>

#include <fmt/format.h>

#include "model/base/text/utf8.h"
#include "model/serving/formats/json_values.h"

namespace odradek::kafka::serving {

namespace {

using AvroInterface = avro_value_iface_t const*;

AvroDatum& datum_at(void const* self) { return *static_cast<AvroDatum*>(const_cast<void*>(self)); }

// The library's interface to a tree of datums, and the state of one read or write. Exceptions must
// not cross the library, so a callback notes its problem and returns an error code.
struct AvroAccess : avro_value_iface_t {
    // The datums from the root to the current one. The library fills them depth first.
    std::vector<AvroDatum*> path;
    std::size_t values{0};
    std::string problem;
    bool exceeds_limit{false};

    AvroAccess();
    void add_getters();
    void add_setters();

    static AvroAccess& of(AvroInterface interface)
    {
        return static_cast<AvroAccess&>(*const_cast<avro_value_iface_t*>(interface));
    }

    int fail(std::string text, bool is_limit = false)
    {
        problem = std::move(text);
        exceeds_limit = is_limit;
        return EINVAL;
    }

    int add_part(void* self, std::size_t part_type, avro_value_t* child)
    {
        AvroDatum& parent = datum_at(self);
        while (path.back() != &parent)
            path.pop_back();
        // A union adds a level to the tree, but not to the value.
        if (path.size() > 2 * max_value_depth)
            return fail(fmt::format("it is nested deeper than {} levels", max_value_depth), true);
        if (++values > max_avro_values)
            return fail(fmt::format("it has more than {} values", max_avro_values), true);
        path.push_back(&parent.parts.emplace_back(AvroDatum{parent.type->parts[part_type].type}));
        *child = {this, path.back()};
        return 0;
    }

    std::string pointer() const
    {
        std::string text;
        for (std::size_t i = 1; i < path.size(); ++i) {
            AvroType const& type = *path[i - 1]->type;
            std::size_t const index = path[i - 1]->parts.size() - 1;
            if (type.kind != AVRO_UNION)
                text = child_pointer(text, type.kind == AVRO_RECORD ? type.parts[index].name
                                           : type.kind == AVRO_MAP  ? path[i]->key
                                                                    : std::to_string(index));
        }
        return text;
    }
};

template <class Number, auto Field>
int get_avro_number(AvroInterface, void const* self, Number* out)
{
    *out = static_cast<Number>(datum_at(self).*Field);
    return 0;
}

template <class Number, auto Field>
int set_avro_number(AvroInterface, void* self, Number value)
{
    datum_at(self).*Field = static_cast<std::decay_t<decltype(datum_at(self).*Field)>>(value);
    return 0;
}

AvroAccess::AvroAccess() : avro_value_iface_t{}
{
    get_type = [](AvroInterface, void const* self) { return datum_at(self).type->kind; };
    get_schema = [](AvroInterface, void const* self) { return datum_at(self).type->schema; };
    get_size = [](AvroInterface, void const* self, std::size_t* size) {
        AvroDatum const& datum = datum_at(self);
        *size = datum.type->kind == AVRO_RECORD ? datum.type->parts.size() : datum.parts.size();
        return 0;
    };
    get_by_index = [](AvroInterface access, void const* self, std::size_t index,
                      avro_value_t* child, char const** key) {
        AvroDatum& datum = datum_at(self);
        if (index == datum.parts.size())  // The next field of a record that is being read.
            return of(access).add_part(&datum, index, child);
        *child = {&of(access), &datum.parts[index]};
        if (key != nullptr)
            *key = datum.parts[index].key.c_str();
        return 0;
    };
    add_getters();
    add_setters();
}

void AvroAccess::add_getters()
{
    get_null = [](AvroInterface, void const*) { return 0; };
    get_boolean = get_enum = get_discriminant = get_avro_number<int, &AvroDatum::integer>;
    get_int = get_avro_number<std::int32_t, &AvroDatum::integer>;
    get_long = get_avro_number<std::int64_t, &AvroDatum::integer>;
    get_float = get_avro_number<float, &AvroDatum::real>;
    get_double = get_avro_number<double, &AvroDatum::real>;
    // The library passes null for a result that it does not need.
    get_bytes =
        get_fixed = [](AvroInterface, void const* self, void const** bytes, std::size_t* size) {
            if (bytes != nullptr)
                *bytes = datum_at(self).bytes.data();
            if (size != nullptr)
                *size = datum_at(self).bytes.size();
            return 0;
        };
    get_string = [](AvroInterface, void const* self, char const** text, std::size_t* size) {
        if (text != nullptr)
            *text = datum_at(self).bytes.c_str();
        if (size != nullptr)
            *size = datum_at(self).bytes.size() + 1;
        return 0;
    };
    get_current_branch = [](AvroInterface access, void const* self, avro_value_t* branch) {
        *branch = {&of(access), datum_at(self).parts.data()};
        return 0;
    };
}

void AvroAccess::add_setters()
{
    reset = set_null = [](AvroInterface, void*) { return 0; };
    set_int = set_avro_number<std::int32_t, &AvroDatum::integer>;
    set_long = set_avro_number<std::int64_t, &AvroDatum::integer>;
    set_float = set_avro_number<float, &AvroDatum::real>;
    set_double = set_avro_number<double, &AvroDatum::real>;
    set_boolean = [](AvroInterface access, void* self, int value) {
        datum_at(self).integer = value;
        return value == 0 || value == 1 ? 0 : of(access).fail("a boolean is neither 0 nor 1");
    };
    set_enum = [](AvroInterface access, void* self, int index) {
        AvroType const& type = *datum_at(self).type;
        datum_at(self).integer = index;
        return index >= 0 && index < std::ssize(type.symbols)
                   ? 0
                   : of(access).fail(fmt::format("{} has no symbol {}", type.name, index));
    };
    give_bytes = give_fixed = [](AvroInterface, void* self, avro_wrapped_buffer_t* buffer) {
        datum_at(self).bytes.assign(static_cast<char const*>(buffer->buf), buffer->size);
        return 0;
    };
    give_string_len = [](AvroInterface access, void* self, avro_wrapped_buffer_t* buffer) {
        std::string const& text =
            datum_at(self).bytes.assign(static_cast<char const*>(buffer->buf), buffer->size - 1);
        return utf8_until(text) == text.size() ? 0 : of(access).fail("a string is not UTF-8");
    };
    append = [](AvroInterface access, void* self, avro_value_t* child, std::size_t*) {
        return of(access).add_part(self, 0, child);
    };
    add = [](AvroInterface access, void* self, char const* key, avro_value_t* child, std::size_t*,
             int*) {
        int const error = of(access).add_part(self, 0, child);
        if (error == 0)
            datum_at(child->self).key = key;
        return error;
    };
    set_branch = [](AvroInterface access, void* self, int index, avro_value_t* branch) {
        datum_at(self).integer = index;  // The library has checked its range.
        return of(access).add_part(self, static_cast<std::size_t>(index), branch);
    };
}

std::string avro_read_problem(int error)
{
    if (error == ENOSPC)
        return "the record ends too early";
    if (error == ENOMEM)
        return "a length is negative or exceeds the record";
    return error == EILSEQ || error == ERANGE ? "a number is out of range"
                                              : "the index of a union's branch is out of range";
}

}  // namespace

AvroDatum read_avro_datum(AvroType const& type, std::string_view bytes)
{
    constexpr std::size_t library_struct_bytes = 256;
    AvroArena arena;
    AvroCall const call(arena, bytes.size() + library_struct_bytes);
    AvroDatum datum{&type};
    AvroAccess access;
    access.path = {&datum};
    avro_value_t value{&access, &datum};
    avro_reader_t reader = avro_reader_memory(bytes.data(), std::ssize(bytes));
    if (int const error = avro_value_read(reader, &value); access.exceeds_limit)
        throw FormatLimitError(access.problem);
    else if (error != 0)
        throw FormatError(access.problem.empty() ? avro_read_problem(error) : access.problem,
                          access.pointer());
    if (char next = 0; avro_read(reader, &next, 1) == 0)
        throw FormatError("more bytes follow the end of the value");
    return datum;
}

std::string write_avro_datum(AvroDatum& datum)
{
    AvroArena arena;
    AvroCall const call(arena);
    AvroAccess access;
    avro_value_t value{&access, &datum};
    std::size_t size = 0;
    bool const has_size = avro_value_sizeof(&value, &size) == 0;
    std::string bytes(size, '\0');
    if (!has_size ||
        avro_value_write(avro_writer_memory(bytes.data(), std::ssize(bytes)), &value) != 0)
        throw FormatError(avro_strerror());
    return bytes;
}

}  // namespace odradek::kafka::serving
