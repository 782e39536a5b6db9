#include "model/base/record/record_shape.h"

#include <algorithm>
#include <limits>

#include "model/base/record/record_size.h"
#include "model/base/record/record_source.h"
#include "model/base/record_bytes/big_endian.h"
#include "sim/random/words.h"
#include "sim/storage/storage.h"

namespace odradek::kafka {

namespace {

// Sizes beyond it are no values that anybody could send.
constexpr std::int64_t value_bytes_max = std::numeric_limits<std::int32_t>::max() / 2;
constexpr std::int32_t int32_bytes = 4;

std::uint64_t hash_of(std::string const& text)
{
    std::uint64_t hash = 0xcbf29ce484222325;
    for (char const c : text)
        hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3;
    return sim::mix64(hash);
}

std::int32_t as_size(std::int64_t bytes)
{
    return static_cast<std::int32_t>(std::clamp<std::int64_t>(bytes, 0, value_bytes_max));
}

std::int32_t size_or_null(std::optional<std::string> const& bytes)
{
    return bytes ? as_size(std::ssize(*bytes)) : null_bytes;
}

std::uint32_t encoded_header_bytes(std::vector<RecordHeader> const& headers)
{
    std::uint32_t bytes = varint_bytes(std::ssize(headers));
    for (auto const& [key, value] : headers)
        bytes += field_bytes(as_size(std::ssize(key))) + field_bytes(size_or_null(value));
    return bytes;
}

}  // namespace

std::int32_t GivenRecord::key_bytes() const { return size_or_null(key); }
std::int32_t GivenRecord::value_bytes() const { return size_or_null(value); }
std::uint32_t GivenRecord::header_bytes() const { return encoded_header_bytes(headers); }

RecordShape::RecordShape(Description description) : description_(std::move(description))
{
    description_.cardinality = std::max<std::uint64_t>(description_.cardinality, 1);
    sender_hash_ = hash_of(description_.sender);
    if (keyed()) {
        key_digits_ =
            static_cast<std::uint8_t>(std::to_string(description_.cardinality - 1).size());
        key_bytes_ = description_.key_format == KeyFormat::int32
                         ? int32_bytes
                         : static_cast<std::int32_t>(description_.key_prefix.size() + key_digits_);
        some_key_ = key_placeholder({.key = 0});
    }
    bool const same = description_.tombstones.is_never() || description_.tombstones.is_always();
    fixed_ = same && description_.value_bytes.is_constant() && description_.listed_sizes.empty() &&
             (description_.filling != Filling::text || description_.tombstones.is_always());
    fixed_bytes_ = description_.tombstones.is_always() ? null_bytes
                                                       : as_size(description_.value_bytes.lowest());
    headers_fixed_ = std::all_of(description_.headers.begin(), description_.headers.end(),
                                 [](Header const& h) { return !h.value || h.value->plain(); });
    headers_fixed_ = headers_fixed_ && !description_.binding.source;
    keys_vary_ = description_.binding.key.has_value();
    if (description_.given.empty()) {
        header_bytes_ = text_header_bytes(0);
        return;
    }
    keys_vary_ = true;
    fixed_ = headers_fixed_ = false;
}

GivenRecord const* RecordShape::given_record(std::uint64_t number) const
{
    auto const& all = description_.given;
    auto const found = std::ranges::partition_point(
        all, [&](sim::Ref<GivenRecord> const& record) { return record->number < number; });
    return found == all.end() ? nullptr : found->get();
}

bool RecordShape::omits_key(std::uint64_t number) const
{
    if (GivenRecord const* const given = given_record(number))
        return !given->key;
    return description_.binding.source && description_.binding.source->omits_key(number);
}

// A record's size must follow from its number. The scenario's reader verifies that the encoded size
// does not depend on a drawn key.
RecordShape::Facts RecordShape::sizing_facts(std::uint64_t number) const
{
    return {number, keyed() ? std::optional{key_by_number(number)} : std::nullopt,
            description_.binding.start_date_ms};
}

TextTemplate::Facts RecordShape::text_facts(Facts const& facts, std::string const& key) const
{
    TemplateBinding const& binding = description_.binding;
    std::uint64_t const id = binding.first_id + facts.number * binding.id_step;
    return {facts.number, key, description_.sender, facts.create_time_ms, sender_hash_, id};
}

std::int32_t RecordShape::varying_key_bytes(std::uint64_t number) const
{
    if (GivenRecord const* const given = given_record(number))
        return given->key_bytes();
    if (omits_key(number))
        return null_bytes;
    if (description_.binding.source)
        return static_cast<std::int32_t>(key_text(key_by_number(number)).size());
    return static_cast<std::int32_t>(
        description_.binding.key->size(text_facts({key_by_number(number), {}, 0}, some_key_)));
}

std::string RecordShape::padded_key_number(std::uint64_t key) const
{
    std::string digits = std::to_string(key);
    if (digits.size() < key_digits_)
        digits.insert(0, key_digits_ - digits.size(), '0');
    return digits;
}

std::string RecordShape::key_placeholder(Facts const& facts) const
{
    if (!facts.key)
        return {};
    return description_.binding.has_template() ? padded_key_number(*facts.key)
                                               : key_text(*facts.key);
}

std::uint32_t RecordShape::text_header_bytes(std::uint64_t number) const
{
    if (GivenRecord const* const given = given_record(number))
        return given->header_bytes();
    if (description_.binding.source)
        return encoded_header_bytes(headers(sizing_facts(number)));
    TextTemplate::Facts const facts = text_facts({number, {}, 0}, some_key_);
    std::uint32_t bytes = varint_bytes(static_cast<std::int64_t>(description_.headers.size()));
    for (Header const& header : description_.headers)
        bytes += field_bytes(static_cast<std::int32_t>(header.key.size())) +
                 field_bytes(header.value ? static_cast<std::int32_t>(header.value->size(facts))
                                          : null_bytes);
    return bytes;
}

std::vector<RecordHeader> RecordShape::headers(Facts const& facts) const
{
    if (GivenRecord const* const given = given_record(facts.number))
        return given->headers;
    std::string const key = key_placeholder(facts);
    if (description_.binding.source)
        return description_.binding.source->headers(text_facts(facts, key));
    std::vector<RecordHeader> headers;
    for (Header const& header : description_.headers) {
        RecordHeader& made = headers.emplace_back();
        made.key = header.key;
        if (header.value)
            header.value->write(text_facts(facts, key), made.value.emplace());
    }
    return headers;
}

std::string RecordShape::key_text(std::uint64_t key) const
{
    if (description_.key_format == KeyFormat::int32) {
        std::string bytes;
        put_i32(bytes, static_cast<std::int32_t>(key));
        return bytes;
    }
    std::string const digits = padded_key_number(key);
    if (!description_.binding.key)
        return description_.key_prefix + digits;
    // A key with {id} has the number of its record.
    if (description_.binding.source)
        return description_.binding.source->key(text_facts({key, {}, 0}, digits));
    std::string text;
    description_.binding.key->write(text_facts({key, {}, 0}, digits), text);
    return text;
}

std::int32_t RecordShape::drawn_value_bytes(std::uint64_t number) const
{
    if (GivenRecord const* const given = given_record(number))
        return given->value_bytes();
    auto const& listed = description_.listed_sizes;
    if (auto const entry = std::ranges::lower_bound(listed, std::pair{number, null_bytes});
        entry != listed.end() && entry->first == number)
        return entry->second;
    sim::Words words(sim::mix64(description_.seed ^ sim::mix64(number)));
    sim::Ratio const tombstones = description_.tombstones;
    if (!tombstones.is_never() && words.below(tombstones.denominator) < tombstones.numerator)
        return null_bytes;
    if (description_.filling == Filling::text && description_.binding.source) {
        Facts const facts = sizing_facts(number);
        auto const value =
            description_.binding.source->value(text_facts(facts, key_placeholder(facts)));
        return value ? as_size(std::ssize(*value)) : null_bytes;
    }
    if (description_.filling == Filling::text)
        return as_size(static_cast<std::int64_t>(
            description_.text.size(text_facts({number, {}, 0}, some_key_))));
    return as_size(description_.value_bytes.sample(words));
}

void RecordShape::write_value(Facts const& facts, std::string& bytes) const
{
    std::uint64_t const number = facts.number;
    std::int32_t const size = value_bytes(number);
    if (size <= 0)
        return;
    if (GivenRecord const* const given = given_record(number)) {
        bytes += *given->value;
        return;
    }
    if (description_.filling == Filling::text) {
        std::string const key = key_placeholder(facts);
        if (!description_.binding.source)
            return description_.text.write(text_facts(facts, key), bytes);
        std::string const value =
            description_.binding.source->value(text_facts(facts, key)).value_or("");
        if (std::ssize(value) != size)
            throw sim::StorageError(
                {}, "the encoded size of a record of " + description_.sender +
                        " depends on its {time} or {key}",
                "put that placeholder into a string field");
        bytes += value;
        return;
    }
    std::size_t const begin = bytes.size();
    std::size_t const end = begin + static_cast<std::size_t>(size);
    std::string name = description_.sender + ":" + std::to_string(number) + " ";
    // The number tells records apart; where there is no room for all, its end does.
    if (name.size() > static_cast<std::size_t>(size)) {
        bytes.append(name, name.size() - 1 - std::min<std::size_t>(name.size() - 1, end - begin),
                     end - begin);
        return;
    }
    if (description_.filling == Filling::sequence) {
        while (bytes.size() < end)
            bytes.append(name, 0, end - bytes.size());
        return;
    }
    bytes += name;
    sim::Words words(sender_hash_ ^ sim::mix64(number));
    bool const letters = description_.filling == Filling::letters;
    while (bytes.size() < end) {
        std::uint64_t word = words.next();
        for (int i = 0; i < 8 && bytes.size() < end; ++i, word >>= 8) {
            auto const byte = static_cast<unsigned char>(word & 0xff);
            bytes += letters ? static_cast<char>('A' + byte * 26 / 256) : static_cast<char>(byte);
        }
    }
}

}  // namespace odradek::kafka
