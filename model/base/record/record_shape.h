// What the records of one sender look like. A synthetic record is known by its sender and its
// number; its key, its value and its headers are functions of these two and of the sender's shape,
// which all of its batches share. So nothing is kept per record, and bytes are made when somebody
// asks for them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/text/text_template.h"
#include "sim/containers/ref.h"
#include "sim/random/distribution.h"
#include "sim/random/ratio.h"

namespace odradek::kafka {

// Length of a key or value that is null.
inline constexpr std::int32_t null_bytes = -1;

struct RecordHeader {
    std::string key;
    std::optional<std::string> value;  // Nothing: null.

    bool operator==(RecordHeader const&) const = default;
};

// A record whose bytes a scripted producer's application has chosen.
struct GivenRecord : sim::Shared {
    std::uint64_t number{0};
    std::uint64_t key_number{0};  // Equal for one producer's records with the same key.
    std::optional<std::string> key;
    std::optional<std::string> value;
    std::vector<RecordHeader> headers;

    std::int32_t key_bytes() const;
    std::int32_t value_bytes() const;
    std::uint32_t header_bytes() const;
};

class RecordShape final : public sim::Shared {
public:
    enum class Keys : std::uint8_t {
        none,       // Null.
        by_number,  // The record's number modulo the cardinality.
        drawn,      // The batch keeps their numbers (RecordKeys).
    };
    // How a key's number is written.
    enum class KeyFormat : std::uint8_t {
        text,   // In decimal, with leading zeros to one length.
        int32,  // Four bytes, as IntegerSerializer does.
    };
    // What values are filled with behind the sender's name and the record's number.
    enum class Filling : std::uint8_t {
        sequence,  // The same text again and again.
        letters,   // A to Z at random, as kafka-producer-perf-test sends.
        random,    // Random bytes.
        text,      // Not behind them: the value is that text.
    };
    // Of every record; no value: null.
    struct Header {
        std::string key;
        std::optional<TextTemplate> value;
    };
    struct Description {
        std::string sender;
        Keys keys{Keys::none};
        std::uint64_t cardinality{1};  // Of keys; >= 1.
        std::string key_prefix{};      // Before the number of each key.
        KeyFormat key_format{KeyFormat::text};
        Filling filling{Filling::sequence};
        sim::Distribution value_bytes;  // Negative counts as 0; of a text: what it has.
        sim::Ratio tombstones;          // Share of null values.
        std::uint64_t seed{0};          // Of what differs from record to record.
        std::vector<Header> headers{};
        TextTemplate text{};
        TemplateBinding binding{};
        // The records whose values have another size, by ascending number. A shape with such a
        // list belongs to one batch.
        std::vector<std::pair<std::uint64_t, std::int32_t>> listed_sizes{};
        // All records of one batch, by ascending number. They replace the fields above.
        std::vector<sim::Ref<GivenRecord>> given{};
    };
    // Of one record, as far as it is not told by its number.
    struct Facts {
        std::uint64_t number{0};
        std::optional<std::uint64_t> key;
        std::int64_t create_time_ms{0};
    };

    explicit RecordShape(Description description);

    Description const& description() const { return description_; }
    Keys keys() const { return description_.keys; }
    bool keyed() const { return keys() != Keys::none; }
    // The size of that record's key; null_bytes: no keys. Only keys with {id} differ in size,
    // because a key's number is padded with zeros.
    std::int32_t key_bytes(std::uint64_t number) const
    {
        return keys_vary_ ? varying_key_bytes(number) : key_bytes_;
    }
    // Some records of a keyed shape can lack a key.
    bool has_mixed_keys() const
    {
        return description_.binding.source || !description_.given.empty();
    }
    bool omits_key(std::uint64_t number) const;
    // The number of the key of a record whose key is by_number.
    std::uint64_t key_by_number(std::uint64_t number) const
    {
        return number % description_.cardinality;
    }
    GivenRecord const* given_record(std::uint64_t number) const;  // Null without `given`.
    std::string key_text(std::uint64_t key) const;                // Not of a given record.
    // null_bytes: a tombstone.
    std::int32_t value_bytes(std::uint64_t number) const
    {
        return fixed_ ? fixed_bytes_ : drawn_value_bytes(number);
    }
    // Appends value_bytes(number) bytes; none for a tombstone.
    void write_value(Facts const& facts, std::string& bytes) const;
    std::vector<RecordHeader> headers(Facts const& facts) const;
    // The count of headers and all of them, as that record has them in format v2.
    std::uint32_t header_bytes(std::uint64_t number) const
    {
        return headers_fixed_ ? header_bytes_ : text_header_bytes(number);
    }

private:
    std::int32_t varying_key_bytes(std::uint64_t number) const;
    std::string padded_key_number(std::uint64_t key) const;
    std::string key_placeholder(Facts const& facts) const;  // The text of {key}.
    std::int32_t drawn_value_bytes(std::uint64_t number) const;
    std::uint32_t text_header_bytes(std::uint64_t number) const;
    Facts sizing_facts(std::uint64_t number) const;
    TextTemplate::Facts text_facts(Facts const& facts, std::string const& key) const;

    Description description_;
    std::uint64_t sender_hash_{0};
    std::int32_t key_bytes_{null_bytes};
    std::uint8_t key_digits_{0};
    bool keys_vary_{false};  // In size.
    bool fixed_{true};  // Every value has the same size.
    std::int32_t fixed_bytes_{0};
    bool headers_fixed_{true};
    std::uint32_t header_bytes_{1};
    std::string some_key_;  // As long as every key_placeholder().
};

using ShapeRef = sim::Ref<RecordShape>;

}  // namespace odradek::kafka
