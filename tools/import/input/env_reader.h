// Parses env files and expands their values, by the rules of Compose.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>

#include "tools/import/input/variables.h"

namespace odradek::importer {

using Environment = std::map<std::string, std::string>;

// Looks in `first`, then in `second`. The result refers to both.
VariableLookup lookup_in_either(Environment const& first, Environment const& second);

// A kept name without a value has `inherited_variable` as its reason.
enum class BareNames : std::uint8_t { refuse, keep };
inline constexpr std::string_view inherited_variable = "inherited";

// Parses NAME=VALUE lines as Compose does, with optional `export`, quotes, escapes and comments.
// Variables are not expanded. A literal dollar sign becomes "$$".
Settings parse_env_file(std::string_view text, Origin const& start,
                        BareNames bare_names = BareNames::refuse);

// The readers differ only in a value that cannot be expanded.
enum class DotenvReader : std::uint8_t {
    compose,   // It follows interpolate().
    program,   // The value remains as written, because the program's own rules are unknown.
    importer,  // The value becomes unknown, which is an error only if it matters.
};

// Defines variables in the order of their entries. A value may refer to `outer`, or else to the
// earlier `values`.
class EnvDefiner {
public:
    EnvDefiner(VariableLookup outer, Environment& values, DotenvReader reader);

    // Returns the value, or nothing for a bare name that has none. `unset` is as in interpolate().
    std::optional<Expansion> define(Setting const& entry, std::set<std::string>* unset = nullptr);

    VariableNames unknown;  // These are defined too, but are missing from `values`.

private:
    VariableLookup outer_;
    Environment& values_;
    DotenvReader reader_;
    std::size_t bytes_{0};
};

// For each variable of an env file, the unset variables that are missing from its value.
using UnsetReferences = std::map<std::string, std::set<std::string>>;

// Follows the path of a file with Compose's `format: raw`, whose values are literal.
inline constexpr std::string_view raw_format_suffix = ":raw";

// Adds the file's variables to `values`. They may refer to `outer`, or else to each other.
// Returns their lines.
std::map<std::string, Origin> read_dotenv(std::string const& path, Environment const& outer,
                                          Environment& values, UnsetReferences& unset,
                                          DotenvReader reader = DotenvReader::compose);

}  // namespace odradek::importer
