#include "model/serving/wire/codec/codec.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/record_bytes/big_endian.h"

namespace odradek::kafka::serving {

static constexpr std::int64_t max_string_bytes = 32'767;

std::int64_t Codec::integer(std::int64_t value, int width)
{
    if (output_ != nullptr) {
        put_bytes(*output_, static_cast<std::uint64_t>(value), width);
        return value;
    }
    switch (width) {
    case 1:
        return input_->i8();
    case 2:
        return input_->i16();
    case 4:
        return input_->i32();
    default:
        return input_->i64();
    }
}

std::int64_t Codec::length(Sequence kind, std::int64_t value, bool nullable)
{
    int const width = kind == Sequence::string ? 2 : 4;
    if (output_ != nullptr) {
        // An error message that quotes the request can exceed the limit.
        value = std::clamp<std::int64_t>(value, nullable ? -1 : 0,
                                         kind == Sequence::string ? max_string_bytes : INT32_MAX);
        if (!format_.flexible)
            return integer(value, width);
        put_unsigned_varint(*output_, static_cast<std::uint64_t>(value + 1));
        return value;
    }
    value = format_.flexible ? static_cast<std::int64_t>(input_->unsigned_varint()) - 1
                             : integer(0, width);
    if (kind == Sequence::array && value > 0)
        elements_ += value;
    if (value < 0 && !nullable)
        input_->fail("a field that is not nullable is null");
    else if (std::cmp_greater(value, input_->left()))
        input_->fail(fmt::format("a length of {} exceeds the rest of the frame", value));
    else if (kind == Sequence::string && value > max_string_bytes)
        input_->fail(fmt::format("a string has more than {} bytes", max_string_bytes));
    else if (elements_ > max_request_elements)
        input_->fail(fmt::format("the arrays have more than {} elements", max_request_elements));
    return input_->good() ? value : 0;
}

void Codec::characters(std::string& value, std::size_t size)
{
    if (output_ != nullptr)
        output_->append(value, 0, size);
    else
        value = input_->take(size, "a field");
}

void Codec::tagged_fields(std::initializer_list<TaggedField> fields)
{
    if (!format_.flexible)
        return;
    if (output_ != nullptr)
        write_tagged_fields(fields);
    else
        read_tagged_fields(fields);
}

void Codec::read_tagged_fields(std::initializer_list<TaggedField> fields)
{
    for (std::uint64_t count = input_->unsigned_varint(); count > 0 && input_->good(); --count) {
        std::uint64_t const tag = input_->unsigned_varint();
        std::uint64_t const size = input_->unsigned_varint();
        auto const* const known =
            std::find_if(fields.begin(), fields.end(),
                         [&](TaggedField const& candidate) { return candidate.tag == tag; });
        if (known == fields.end())
            input_->take(size, "a tagged field");
        else if (known->in_version)
            known->transfer();
        else
            input_->fail(fmt::format("tag {} is not valid in this version", tag));
    }
}

void Codec::write_tagged_fields(std::initializer_list<TaggedField> fields)
{
    auto const is_written = [](TaggedField const& candidate) {
        return candidate.in_version && candidate.is_set;
    };
    put_unsigned_varint(*output_, static_cast<std::uint64_t>(
                                      std::count_if(fields.begin(), fields.end(), is_written)));
    for (TaggedField const& field : fields) {
        if (!is_written(field))
            continue;
        put_unsigned_varint(*output_, field.tag);
        std::size_t const begin = output_->size();
        field.transfer();
        std::string size;
        put_unsigned_varint(size, output_->size() - begin);
        output_->insert(begin, size);
    }
}

void transfer(Codec& codec, Uuid& value)
{
    transfer(codec, value.most);
    transfer(codec, value.least);
}

void transfer(Codec& codec, Float64& value) { transfer(codec, value.bits); }

void transfer(Codec& codec, std::string& value)
{
    std::int64_t const size = codec.length(Codec::Sequence::string, std::ssize(value), false);
    codec.characters(value, static_cast<std::size_t>(size));
}

void transfer(Codec& codec, Bytes& value)
{
    std::int64_t const size = codec.length(Codec::Sequence::bytes, std::ssize(value.data), false);
    codec.characters(value.data, static_cast<std::size_t>(size));
}

void transfer(Codec& codec, std::optional<std::string>& value, bool nullable)
{
    std::int64_t const size =
        codec.length(Codec::Sequence::string, value ? std::ssize(*value) : -1, nullable);
    if (size < 0)
        value.reset();
    else
        codec.characters(value ? *value : value.emplace(), static_cast<std::size_t>(size));
}

void transfer(Codec& codec, std::optional<Bytes>& value, bool nullable)
{
    std::int64_t const size =
        codec.length(Codec::Sequence::bytes, value ? std::ssize(value->data) : -1, nullable);
    if (size < 0)
        value.reset();
    else
        codec.characters((value ? *value : value.emplace()).data, static_cast<std::size_t>(size));
}

}  // namespace odradek::kafka::serving
