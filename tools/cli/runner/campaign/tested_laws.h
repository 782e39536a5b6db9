// Which laws many runs have put to the test. Of every variant and law the first run that did is
// kept, by its turn: so much can be said of any part of a sweep, and put together again.
#pragma once

#include <cstddef>
#include <limits>
#include <map>
#include <string>
#include <vector>

#include "tools/cli/runner/campaign/line.h"

namespace odradek::cli {

class TestedLaws {
public:
    // What is news of it.
    LawsSeen add(std::size_t part, std::size_t turn, LawsSeen const& laws);
    // What was news of this run, had all been added by turn.
    LawsSeen news_of(std::size_t part, std::size_t turn) const;
    // As if no later run had been.
    void forget_behind(std::size_t turn);

    struct Law {
        std::string name;
        bool tested;
    };
    std::vector<Law> of_part(std::size_t part) const;  // By name.
    std::vector<Law> of_all() const;

private:
    static constexpr std::size_t never = std::numeric_limits<std::size_t>::max();
    struct First {
        std::size_t seen{never};
        std::size_t tested{never};
    };

    std::map<std::size_t, std::map<std::string, First>> parts_;
};

}  // namespace odradek::cli
