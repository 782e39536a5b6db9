// The effect of a difference on verdicts. Imports and the model cannot report a difference without
// one, and it has no default.
#pragma once

#include <optional>
#include <string_view>

#include "model/scenario/sections/doubt.h"

namespace odradek::kafka {

class VerdictImpact {
public:
    // The difference can hide a failure. `remedy` is empty if the difference's own text has it, or
    // if only an edit of the scenario helps.
    static consteval VerdictImpact doubt(DoubtScope scope, std::string_view remedy = {})
    {
        return {scope, remedy};
    }

    // The difference cannot turn a failure into a pass. The argument says why.
    static consteval VerdictImpact harmless(std::string_view why)
    {
        return why.empty() ? throw "a harmless difference needs a reason"
                           : VerdictImpact{std::nullopt, why};
    }

    constexpr std::optional<DoubtScope> scope() const { return scope_; }  // Nothing if harmless.
    constexpr std::string_view text() const { return text_; }             // The remedy, or why.

private:
    constexpr VerdictImpact(std::optional<DoubtScope> scope, std::string_view text)
        : scope_{scope}, text_{text}
    {
    }

    std::optional<DoubtScope> scope_;
    std::string_view text_;
};

}  // namespace odradek::kafka
