#include "model/base/text/text_template.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <limits>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "model/base/text/civil_date.h"
#include "model/base/text/spelling.h"
#include "sim/ensure.h"
#include "sim/random/words.h"

namespace odradek::kafka {

namespace {

constexpr std::array<std::string_view, 9> fills{"number", "key", "sender", "time",    "integer",
                                                "pick",   "id",  "uuid",   "captured"};

constexpr std::size_t uuid_text_size = 36;
constexpr std::size_t time_size = 24;  // 2026-11-22T09:05:07.012Z

std::size_t digits_of(std::uint64_t number)
{
    std::size_t digits = 1;
    while ((number /= 10) != 0)
        ++digits;
    return digits;
}

std::size_t size_of(std::int64_t number)
{
    bool const negative = number < 0;
    auto const magnitude = static_cast<std::uint64_t>(number);
    return digits_of(negative ? 0 - magnitude : magnitude) + (negative ? 1 : 0);
}

std::string time_text(std::int64_t ms)
{
    std::int64_t const day = 86'400'000;
    std::int64_t const days = ms / day - (ms % day < 0 ? 1 : 0);
    std::int64_t const rest = ms - days * day;
    CivilDate const date = civil_date(days);
    return fmt::format("{:04}-{:02}-{:02}T{:02}:{:02}:{:02}.{:03}Z", date.year, date.month,
                       date.day, rest / 3'600'000, rest / 60'000 % 60, rest / 1000 % 60,
                       rest % 1000);
}

std::optional<std::int64_t> whole_number(std::string_view text)
{
    std::int64_t number = 0;
    auto const [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (text.empty() || error != std::errc{} || end != text.data() + text.size())
        return std::nullopt;
    return number;
}

// Empty if the digits are invalid.
std::string bytes_of_hex_digits(std::string_view digits)
{
    std::string bytes;
    for (; digits.size() >= 2; digits.remove_prefix(2)) {
        std::uint8_t byte = 0;
        if (std::from_chars(digits.data(), digits.data() + 2, byte, 16).ptr != digits.data() + 2)
            break;
        bytes += static_cast<char>(byte);
    }
    return digits.empty() ? bytes : "";
}

// Counts up from the mask: each 0 is a decimal digit, and each a or A one of the first six letters,
// which hexadecimal and all other usual alphabets share. An ID that does not fit makes it longer.
std::string id_in_mask(std::uint64_t id, std::string mask)
{
    for (auto place = mask.rbegin(); place != mask.rend(); ++place)
        if (*place == '0' || *place == 'a' || *place == 'A') {
            std::uint64_t const base = *place == '0' ? 10 : 6;
            *place = static_cast<char>(*place + static_cast<int>(id % base));
            id /= base;
        }
    return id == 0 ? mask : std::to_string(id) + mask;
}

// Where the brace is that closes the place.
std::size_t end_of_place(std::string_view text, std::size_t at)
{
    while (at < text.size() && text[at] != '}')
        at += text[at] == '\\' ? 2 : 1;
    return at;
}

std::string_view captured_value(TextTemplate::Facts const& facts, std::string const& name)
{
    return facts.captured != nullptr ? std::string_view{facts.captured->at(name)} : "0";
}

}  // namespace

// The ID ends the text, so that a reader can relate the two.
std::string uuid_of_id(std::uint64_t id)
{
    constexpr std::uint64_t twelve_digits = 1'000'000'000'000;
    std::uint64_t const bits = sim::mix64(~id);
    return fmt::format("{:08x}-{:04x}-4{:03x}-8{:03x}-{:012}", bits >> 32, (bits >> 16) & 0xffff,
                       bits & 0xfff, (id / twelve_digits) & 0xfff, id % twelve_digits);
}

// What stands between the braces. Answers with what is wrong with it; empty: nothing.
std::string TextTemplate::read_place(std::string_view inside, Place& place)
{
    std::size_t const colon = inside.find(':');
    std::string_view const name = inside.substr(0, colon);
    std::string_view const how = colon == std::string_view::npos ? "" : inside.substr(colon + 1);
    if (name == "hex") {
        place.fill = Fill::pick;
        return place.picks.emplace_back(bytes_of_hex_digits(how)).empty()
                   ? "{hex} requires pairs of hexadecimal digits, such as {hex:7b}"
                   : "";
    }
    auto const known = std::find(fills.begin(), fills.end(), name);
    if (known == fills.end()) {
        std::string const hint =
            did_you_mean(nearest_names(name, std::vector(fills.begin(), fills.end())));
        return fmt::format("unknown placeholder {{{}}}{}{}", name, hint.empty() ? "" : "; ", hint);
    }
    place.fill = static_cast<Fill>(known - fills.begin());
    switch (place.fill) {
    case Fill::number: {
        auto const digits = how.empty() ? std::optional<std::int64_t>{1} : whole_number(how);
        if (!digits || *digits < 1 || *digits > 20)
            return "{number} requires a width of 1 to 20 digits, such as {number:8}";
        place.least = *digits;
        return {};
    }
    case Fill::integer: {
        std::size_t const dash = how.find('-', how.starts_with('-') ? 1 : 0);
        auto const least = whole_number(how.substr(0, dash));
        auto const most =
            dash == std::string_view::npos ? std::nullopt : whole_number(how.substr(dash + 1));
        constexpr std::int64_t limit = std::numeric_limits<std::int32_t>::max();
        if (!least || !most || *least > *most || *least < -limit || *most > limit)
            return "{integer} requires a range, such as {integer:1-500}";
        place.least = *least;
        place.most = *most;
        return {};
    }
    case Fill::pick:
        place.picks.emplace_back();
        for (std::size_t i = 0; i < how.size(); ++i)
            if (how[i] == '|')
                place.picks.emplace_back();
            else if (how[i] == '\\' && how.find_first_of("|{}:\\", i + 1) == i + 1)
                place.picks.back() += how[++i];
            else
                place.picks.back() += how[i];
        return how.empty() ? "{pick} requires a list of choices, such as {pick:tea|mint}" : "";
    case Fill::captured: {
        std::string const& value = place.picks.emplace_back(how.substr(0, how.find(':')));
        place.least = how == value + ":number" ? 1 : 0;
        return value.empty() || (how != value && place.least == 0)
                   ? "{captured} requires a name, as in {captured:token} or {captured:cart:number}"
                   : "";
    }
    case Fill::id:
        place.picks.emplace_back(how);
        return how.find_first_not_of("0aA-_.") != std::string_view::npos
                   ? "{id} takes only a mask of 0, a, A and - _ or ., such as {id:AA-0000}"
                   : "";
    default:
        return how.empty() ? std::string{} : fmt::format("{{{}}} takes no argument", name);
    }
}

TextTemplate::TextTemplate(std::string const& text)
{
    Parsed parsed = parse(text);
    ENSURE(parsed.problem.empty(), "a built-in template must be valid");
    *this = std::move(parsed.value);
}

TextTemplate::Parsed TextTemplate::parse(std::string_view text)
{
    Parsed parsed;
    TextTemplate& made = parsed.value;
    made.text_ = text;
    std::string plain;
    for (std::size_t at = 0; at < text.size(); ++at) {
        char const next = at + 1 < text.size() ? text[at + 1] : ' ';
        if (text[at] != '{' || next < 'a' || next > 'z') {
            plain += text[at];
            continue;
        }
        std::size_t const end = end_of_place(text, at);
        if (end >= text.size()) {
            parsed.problem = fmt::format("{} has no closing brace", text.substr(at));
            return parsed;
        }
        Place& place = made.places_.emplace_back();
        parsed.problem = read_place(text.substr(at + 1, end - at - 1), place);
        if (!parsed.problem.empty())
            return parsed;
        place.before = std::exchange(plain, {});
        at = end;
    }
    made.rest_ = std::move(plain);
    return parsed;
}

bool TextTemplate::numeric() const
{
    return places_.size() == 1 && places_.front().before.empty() && rest_.empty() &&
           ((places_.front().fill == Fill::number && places_.front().least == 1) ||
            (places_.front().fill == Fill::captured && places_.front().least == 1) ||
            places_.front().fill == Fill::integer ||
            (places_.front().fill == Fill::id && places_.front().picks.front().empty()));
}

std::size_t TextTemplate::count(Fill fill) const
{
    std::size_t found = 0;
    for (Place const& place : places_)
        found += place.fill == fill ? 1 : 0;
    return found;
}

std::vector<std::string> TextTemplate::captured_names() const
{
    std::vector<std::string> names;
    for (Place const& place : places_)
        if (place.fill == Fill::captured)
            names.push_back(place.picks.front());
    return names;
}

// Drawn for the record and the place, whatever was drawn before.
std::int64_t TextTemplate::integer(Facts const& facts, std::size_t place) const
{
    sim::Words words(sim::mix64(facts.number ^ facts.seed) + place);
    Place const& is = places_[place];
    if (facts.probe)
        return *facts.probe % 2 == 0 ? is.least : is.most;
    return is.least + static_cast<std::int64_t>(
                          words.below(static_cast<std::uint64_t>(is.most - is.least) + 1));
}

std::string const& TextTemplate::pick(Facts const& facts, std::size_t place) const
{
    sim::Words words(sim::mix64(facts.number ^ facts.seed) + place);
    std::vector<std::string> const& picks = places_[place].picks;
    return picks[facts.probe ? *facts.probe % picks.size() : words.below(picks.size())];
}

std::size_t TextTemplate::probes() const
{
    std::size_t most = plain() ? 1 : 2;
    for (Place const& place : places_)
        most = std::max(most, place.picks.size());
    return most;
}

std::size_t TextTemplate::plain_size() const
{
    std::size_t size = rest_.size();
    for (Place const& place : places_)
        size += place.before.size();
    return size;
}

std::size_t TextTemplate::size(Facts const& facts) const
{
    std::size_t size = rest_.size();
    for (std::size_t i = 0; i < places_.size(); ++i) {
        Place const& place = places_[i];
        size += place.before.size();
        switch (place.fill) {
        case Fill::number:
            size += std::max(digits_of(facts.number), static_cast<std::size_t>(place.least));
            break;
        case Fill::key:
            size += facts.key.size();
            break;
        case Fill::sender:
            size += facts.sender.size();
            break;
        case Fill::time:
            size += time_size;
            break;
        case Fill::integer:
            size += size_of(integer(facts, i));
            break;
        case Fill::pick:
            size += pick(facts, i).size();
            break;
        case Fill::id:
            size += place.picks.front().empty() ? digits_of(facts.id)
                                                : id_in_mask(facts.id, place.picks.front()).size();
            break;
        case Fill::uuid:
            size += uuid_text_size;
            break;
        case Fill::captured:
            size += captured_value(facts, place.picks.front()).size();
            break;
        }
    }
    return size;
}

void TextTemplate::write(Facts const& facts, std::string& into) const
{
    for (std::size_t i = 0; i < places_.size(); ++i) {
        Place const& place = places_[i];
        into += place.before;
        switch (place.fill) {
        case Fill::number:
            into += fmt::format("{:0{}}", facts.number, place.least);
            break;
        case Fill::key:
            into += facts.key;
            break;
        case Fill::sender:
            into += facts.sender;
            break;
        case Fill::time:
            into += time_text(facts.time_ms);
            break;
        case Fill::integer:
            into += std::to_string(integer(facts, i));
            break;
        case Fill::pick:
            into += pick(facts, i);
            break;
        case Fill::id:
            into += place.picks.front().empty() ? std::to_string(facts.id)
                                                : id_in_mask(facts.id, place.picks.front());
            break;
        case Fill::uuid:
            into += uuid_of_id(facts.id);
            break;
        case Fill::captured:
            into += captured_value(facts, place.picks.front());
            break;
        }
    }
    into += rest_;
}

}  // namespace odradek::kafka
