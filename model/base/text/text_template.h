// A text that differs from record to record in places: {"order": {number}, "item":
// "{pick:tea|mint}"}
//
// {number}           the record's number; {number:8}: with zeros in front, at least eight digits
// {key}              the record's key; nothing without one
// {id}               a number that is unique in the run; only in a producer's `template`
// {id:AA-0000}       that number in a fixed form: 0 is a digit, and a or A a letter up to f
// {uuid}             a UUID that is derived from {id}
// {captured:NAME}    a value from an earlier HTTP response; {captured:NAME:number} is numeric
// {sender}           who sends it
// {time}             its CreateTime, as 2026-11-22T09:05:07.012Z
// {integer:1-500}    one of these, drawn for each record
// {pick:tea|mint}    one of these, drawn for each record; \| and \} are a bar and a brace
// {hex:7b00}         these bytes, for binary data or a brace before a letter
//
// A brace that no letter follows is a brace. How long the text is can be told without making it.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace odradek::kafka {

class RecordSource;

class TextTemplate {
public:
    // What is known of a record.
    struct Facts {
        std::uint64_t number{0};
        std::string_view key;
        std::string_view sender;
        std::int64_t time_ms{0};  // Since 1970.
        std::uint64_t seed{0};    // Of what is drawn.
        std::uint64_t id{0};
        // Replaces the draws, for validation: {pick} takes its choice of this index, and {integer}
        // alternates between its bounds.
        std::optional<std::size_t> probe{};
        std::map<std::string, std::string> const* captured{nullptr};
    };
    enum class Fill : std::uint8_t { number, key, sender, time, integer, pick, id, uuid, captured };
    // `problem` says what is wrong with the text; empty: nothing.
    struct Parsed;

    TextTemplate() = default;
    // A text in which nothing is wrong.
    TextTemplate(std::string const& text);
    TextTemplate(char const* text) : TextTemplate(std::string(text)) {}
    static Parsed parse(std::string_view text);

    bool empty() const { return text_.empty(); }
    bool plain() const { return places_.empty(); }  // The same for every record.
    // As it was written.
    std::string const& text() const { return text_; }
    // Is all of it a number, in every record? Then JSON wants it without quotes.
    bool numeric() const;
    std::size_t plain_size() const;  // Of what stands between the places.
    std::size_t places() const { return places_.size(); }
    std::size_t count(Fill fill) const;
    std::vector<std::string> captured_names() const;
    std::size_t probes() const;  // This many values of Facts::probe cover every choice and bound.
    std::size_t size(Facts const& facts) const;
    void write(Facts const& facts, std::string& into) const;

    bool operator==(TextTemplate const& other) const { return text_ == other.text_; }

private:
    struct Place {
        std::string before;  // What stands between the place before and this one.
        Fill fill{Fill::number};
        std::int64_t least{0};  // number: digits; integer: the smallest.
        std::int64_t most{0};   // integer: the largest.
        std::vector<std::string> picks;
    };
    static std::string read_place(std::string_view inside, Place& place);
    std::int64_t integer(Facts const& facts, std::size_t place) const;
    std::string const& pick(Facts const& facts, std::size_t place) const;

    std::string text_;
    std::vector<Place> places_;
    std::string rest_;  // Behind the last place.
};

struct TextTemplate::Parsed {
    TextTemplate value;
    std::string problem;
};

// The text of {uuid}. It has version 4, and differs for different IDs.
std::string uuid_of_id(std::uint64_t id);

// The settings with which one client renders its workload's `template`.
struct TemplateBinding {
    std::optional<TextTemplate> key;
    // The client's record n has the ID first_id + n * id_step. Both are 0 without a template.
    std::uint32_t first_id{0};
    std::uint32_t id_step{0};
    bool compacts_by_bytes{false};  // Compaction compares the keys' bytes, not their numbers.
    std::shared_ptr<RecordSource const> source{};  // If set, it renders the template.
    std::int64_t start_date_ms{0};  // Stands in for {time} where only a record's size is needed.

    bool has_template() const { return id_step != 0; }
    bool operator==(TemplateBinding const&) const = default;
};

}  // namespace odradek::kafka
