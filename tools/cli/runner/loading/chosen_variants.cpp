#include "tools/cli/runner/loading/chosen_variants.h"

#include <charconv>
#include <string_view>

#include <fmt/format.h>

#include "tools/cli/host/user_error.h"

namespace odradek::cli {

std::vector<std::size_t> chosen_variants(std::vector<kafka::Scenario> const& all,
                                         std::string const& wanted)
{
    std::vector<std::size_t> chosen;
    std::vector<std::string_view> names;
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (wanted.empty() || all[i].variant == wanted)
            chosen.push_back(i);
        if (!all[i].variant.empty())
            names.push_back(all[i].variant);
    }
    if (!chosen.empty())
        return chosen;
    std::size_t number = 0;
    auto const [end, error] = std::from_chars(wanted.data(), wanted.data() + wanted.size(), number);
    bool const is_number = error == std::errc{} && end == wanted.data() + wanted.size();
    if (is_number && number < all.size())
        return {number};
    std::string suggestion =
        fmt::format("the scenario has {} variants, numbered from 0", all.size());
    if (names.empty())
        suggestion = "the scenario has no sweep, so its only variant is 0";
    else if (!is_number) {
        suggestion += ":";
        for (std::string_view name : names)
            suggestion += fmt::format(" {}", name);
    }
    throw usage_error(fmt::format("--variant: unknown variant \"{}\"", wanted), suggestion);
}

}  // namespace odradek::cli
