#include "tools/cli/output/values.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <random>
#include <thread>

#include <fmt/format.h>

#include "model/base/text/spelling.h"
#include "model/scenario/units.h"
#include "sim/trace/one_line.h"
#include "tools/cli/host/user_error.h"

namespace odradek::cli {

std::optional<std::uint64_t> whole_number(std::string_view text)
{
    int base = 10;
    if (text.starts_with("0x") || text.starts_with("0X")) {
        base = 16;
        text.remove_prefix(2);
    }
    std::uint64_t value = 0;
    auto const [end, error] = std::from_chars(text.data(), text.data() + text.size(), value, base);
    if (text.empty() || error != std::errc{} || end != text.data() + text.size())
        return std::nullopt;
    return value;
}

std::string_view choose(std::string_view option, std::string_view value,
                        std::vector<std::string_view> const& words)
{
    auto const found = std::find(words.begin(), words.end(), value);
    if (found != words.end())
        return *found;
    std::string suggestion = kafka::did_you_mean(kafka::nearest_names(value, words));
    if (suggestion.empty())
        suggestion = "use " + kafka::quoted_list(words);
    throw usage_error(fmt::format("{}: invalid value \"{}\"", option, value),
                      std::move(suggestion));
}

bool is_json(std::string_view format)
{
    return choose("--format", format, {"text", "json"}) == "json";
}

Format read_format(std::string_view format)
{
    std::string_view const chosen = choose("--format", format, {"text", "json", "tsv"});
    return chosen == "json" ? Format::json : chosen == "tsv" ? Format::tsv : Format::text;
}

ExitCodeStyle read_exit_code_style(std::string_view value)
{
    std::string_view const style = choose("--exit-code-style", value, {"plain", "meson", "bisect"});
    return style == "meson"    ? ExitCodeStyle::meson
           : style == "bisect" ? ExitCodeStyle::bisect
                               : ExitCodeStyle::plain;
}

std::uint64_t read_seed(std::string_view option, std::string_view value)
{
    if (std::optional<std::uint64_t> const seed = whole_number(value))
        return *seed;
    throw usage_error(fmt::format("{}: invalid seed \"{}\"", option, value),
                      "use an integer from 0 to 2^64-1, in decimal or 0x hexadecimal");
}

namespace {

// "2,5,9..12": a number is a seed here, not how many. Each is run once.
SeedRange read_some_seeds(std::string_view value)
{
    constexpr std::uint64_t most = 10'000'000;
    SeedRange some;
    for (std::size_t begin = 0; begin <= value.size();) {
        std::size_t const end = std::min(value.find(',', begin), value.size());
        std::string_view part = value.substr(begin, end - begin);
        part.remove_prefix(std::min(part.find_first_not_of(' '), part.size()));
        part = part.substr(0, part.find_last_not_of(' ') + 1);
        begin = end + 1;
        if (part.empty())
            throw usage_error(fmt::format("--seeds: the list \"{}\" has an empty entry", value),
                              "use a list such as 2,5,9..12, or 7..7 for a single seed");
        SeedRange const range = part.find("..") == std::string_view::npos
                                    ? SeedRange{true, read_seed("--seeds", part), 1}
                                    : read_seeds(part);
        if (range.count > most - std::min<std::uint64_t>(some.chosen.size(), most))
            throw usage_error(fmt::format("--seeds: cannot run more than {} seeds at once", most),
                              "split them into ranges, such as --seeds 1..1000000");
        for (std::uint64_t i = 0; i < range.count; ++i)
            some.chosen.push_back(range.first + i);
    }
    std::sort(some.chosen.begin(), some.chosen.end());
    some.chosen.erase(std::unique(some.chosen.begin(), some.chosen.end()), some.chosen.end());
    some.has_first = true;
    some.first = some.chosen.front();
    some.count = some.chosen.size();
    if (some.chosen.back() - some.first == some.count - 1)
        some.chosen.clear();
    return some;
}

}  // namespace

SeedRange read_seeds(std::string_view value)
{
    if (value.find(',') != std::string_view::npos)
        return read_some_seeds(value);
    SeedRange range;
    std::size_t const dots = value.find("..");
    if (dots == std::string_view::npos) {
        range.count = read_seed("--seeds", value);
        if (range.count == 0)
            throw usage_error("--seeds: the number of seeds must be at least 1",
                              "give a number of seeds, or a range A..B");
        return range;
    }
    range.has_first = true;
    range.first = read_seed("--seeds", value.substr(0, dots));
    std::uint64_t const last = read_seed("--seeds", value.substr(dots + 2));
    if (last < range.first)
        throw usage_error(fmt::format("--seeds: the range {} ends before it starts", value),
                          fmt::format("did you mean {}..{}?", last, range.first));
    range.count = last - range.first + 1;
    return range;
}

SeedRange read_seeds_in_a_row(std::string_view value)
{
    SeedRange range = read_seeds(value);
    if (!range.chosen.empty())
        throw usage_error(fmt::format("--seeds: the seeds {} are not consecutive", value),
                          "this command accepts only a number of seeds or a range A..B");
    return range;
}

std::string seed_list(std::vector<std::uint64_t> const& seeds)
{
    std::string text;
    for (std::size_t i = 0; i < seeds.size();) {
        std::size_t last = i;
        while (last + 1 < seeds.size() && seeds[last + 1] == seeds[last] + 1)
            ++last;
        text += fmt::format("{}{}", text.empty() ? "" : ",", seeds[i]);
        if (last != i)
            text += fmt::format("..{}", seeds[last]);
        i = last + 1;
    }
    return text;
}

sim::Instant read_time(std::string_view option, std::string_view value)
{
    kafka::Parsed<sim::Duration> const parsed = kafka::parse_duration(value);
    if (!parsed.value)
        throw usage_error(fmt::format("{}: {}", option, parsed.problem), parsed.suggestion);
    return sim::Instant{} + *parsed.value;
}

unsigned read_count(std::string_view option, std::string_view value)
{
    std::optional<std::uint64_t> const number = whole_number(value);
    if (!number || *number == 0 || *number > 4096)
        throw usage_error(fmt::format("{}: \"{}\" is not a number from 1 to 4096", option, value));
    return static_cast<unsigned>(*number);
}

unsigned read_jobs(std::string_view value)
{
    return value.empty() ? std::max(1U, std::thread::hardware_concurrency())
                         : read_count("--jobs", value);
}

namespace {

// $'a\nb': nothing in it is invisible, or begins a line.
std::string escaped_word(std::string_view text)
{
    std::string word = "$'";
    for (char const c : text) {
        auto const byte = static_cast<unsigned char>(c);
        if (c == '\n')
            word += "\\n";
        else if (c == '\'' || c == '\\')
            word += std::string{'\\', c};
        else if (byte < ' ' || byte >= 0x7f)
            word += fmt::format("\\x{:02x}", byte);
        else
            word += c;
    }
    return word + "'";
}

}  // namespace

std::string shell_word(std::string_view text)
{
    constexpr std::string_view harmless =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./=,:@%+";
    if (!text.empty() && text.find_first_not_of(harmless) == std::string_view::npos)
        return std::string{text};
    if (sim::one_line(std::string{text}) != text)
        return escaped_word(text);
    std::string word = "'";
    for (char const c : text) {
        if (c == '\'')
            word += "'\\''";
        else
            word += c;
    }
    return word + "'";
}

std::uint64_t random_seed()
{
    std::random_device device;
    std::uint64_t const high = device();
    std::uint64_t const low = device();
    return (high << 32) | (low & 0xffffffff);
}

}  // namespace odradek::cli
