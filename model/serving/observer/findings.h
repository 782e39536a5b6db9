// Collects the violations and notices (warnings) of the checks on real clients, until the run ends.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "model/check/verdicts.h"
#include "model/cluster/result.h"

namespace odradek::kafka::serving {

class Findings {
public:
    // Notices with the same name and subject are counted, and the first one supplies the text.
    void notice(std::string name, std::string subject, std::string text);

    std::uint64_t count() const;  // All occurrences of notices and violations.
    void add_to(check::Verdicts& all) const;
    void add_to(kafka::Findings& all) const;

    check::Verdicts verdicts;

private:
    struct Repeated {
        std::string first;
        std::uint64_t count{0};
    };

    std::map<std::pair<std::string, std::string>, Repeated> notices_;
};

}  // namespace odradek::kafka::serving
