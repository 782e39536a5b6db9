// The values that `odradek new` has marked with a comment `// assumed: REASON`.
#pragma once

#include <map>
#include <string>
#include <string_view>

namespace odradek::kafka {

struct Node;

struct Assumptions {
    std::map<std::string, std::string> reasons;  // By JSON pointer.

    // `root` is the parsed `text`.
    void read(Node root, std::string_view text);
    // "an assumed value (REASON); ...", if the value at `pointer` is assumed, or the topic or
    // workload that has it. Otherwise empty.
    std::string text_for(std::string pointer) const;

    bool operator==(Assumptions const&) const { return true; }  // Comments do not affect a run.
};

}  // namespace odradek::kafka
