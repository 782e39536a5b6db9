// Reads the values of options; what is wrong with one is a UserError that says what would be right.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/time.h"
#include "tools/cli/host/exit_code.h"

namespace odradek::cli {

// One of a few words; `option` is for the message.
std::string_view choose(std::string_view option, std::string_view value,
                        std::vector<std::string_view> const& words);

bool is_json(std::string_view format);  // Of --format.
enum class Format { text, json, tsv };
Format read_format(std::string_view format);  // Where all three are possible.
ExitCodeStyle read_exit_code_style(std::string_view value);

// Decimal, or hexadecimal with 0x, up to 2^64-1.
std::uint64_t read_seed(std::string_view option, std::string_view value);

// The only randomness outside a run. Print the seed, so that the run can be repeated.
std::uint64_t random_seed();

struct SeedRange {
    bool has_first{false};  // False: from the scenario's own seed on.
    std::uint64_t first{0};
    std::uint64_t count{1};
    std::vector<std::uint64_t> chosen{};  // Which, in order, where they are not in a row.
};
// "200" or "1..200", both ends included, or some of them: "2,5,9..12".
SeedRange read_seeds(std::string_view value);
// Where only "200" and "1..200" make sense.
SeedRange read_seeds_in_a_row(std::string_view value);
// "2,5,9..12"
std::string seed_list(std::vector<std::uint64_t> const& seeds);

// "9.5s".
sim::Instant read_time(std::string_view option, std::string_view value);

std::optional<std::uint64_t> whole_number(std::string_view text);
// At least 1.
unsigned read_count(std::string_view option, std::string_view value);
// Of --jobs; one for each core when it is not given.
unsigned read_jobs(std::string_view value);

// As a shell takes it for one word; what is no visible character in the way of bash and zsh.
std::string shell_word(std::string_view text);

}  // namespace odradek::cli
