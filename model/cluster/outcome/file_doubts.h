// The doubts that a scenario file brings into its runs. No setting and no recovery removes them.
#pragma once

#include <string_view>

namespace odradek::kafka {

inline bool is_doubt_of_file(std::string_view notice)
{
    return notice == "input-ignored" || notice == "scenario-in-doubt";
}

}  // namespace odradek::kafka
