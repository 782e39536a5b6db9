// Derives a scenario's name from arbitrary text, such as the name of a property or of a file.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace odradek::cli {

// The result is a valid `name`, and a portable file name with room for a suffix. Different texts
// can give the same name.
inline std::string scenario_name_from(std::string_view text)
{
    constexpr std::size_t max_length = 225;
    std::string name;
    for (char const c : text) {
        if (c >= 'A' && c <= 'Z')
            name += static_cast<char>(c - 'A' + 'a');
        else if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'))
            name += c;
        else if (!name.empty() && (c == '-' || !name.ends_with('-')))
            name += '-';
    }
    name.resize(name.find_last_not_of('-', max_length - 1) + 1);
    return name.empty() ? "scenario" : name;
}

}  // namespace odradek::cli
