#include "model/check/outcome_digest.h"

#include <string_view>

#include <fmt/format.h>

#include "model/base/observations/any.h"
#include "sim/trace/describe.h"

namespace odradek::kafka::check {

bool OutcomeDigest::covers(Observation const& observation)
{
    return !holds_alternative<FetchSessionUsed>(observation);
}

void OutcomeDigest::see(Fact const& fact)
{
    if (!covers(fact.is))
        return;
    sim::Digest digest;
    sim::add_to(digest, fact.time);
    digest.add(std::string_view(*fact.process));
    digest.add(fact.is.index());
    visit([&](auto const& observed) { sim::add_to(digest, observed); }, fact.is);
    low_ += digest.low();
    high_ += digest.high();
    ++facts_;
}

std::string OutcomeDigest::text() const { return fmt::format("{:016x}{:016x}", high_, low_); }

std::string digested_text(Fact const& fact)
{
    return visit(
        [&](auto const& observed) {
            return fmt::format("{} ns {} {} {}", fact.time.ns, *fact.process,
                               describe_name(&observed), sim::print(observed));
        },
        fact.is);
}

}  // namespace odradek::kafka::check
