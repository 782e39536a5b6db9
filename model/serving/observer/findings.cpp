#include "model/serving/observer/findings.h"

#include <algorithm>

#include <fmt/format.h>

namespace odradek::kafka::serving {

void Findings::notice(std::string name, std::string subject, std::string text)
{
    Repeated& known = notices_[{std::move(name), std::move(subject)}];
    if (known.count++ == 0)
        known.first = std::move(text);
}

std::uint64_t Findings::count() const
{
    std::uint64_t sum = 0;
    for (auto const& [key, repeated] : notices_)
        sum += repeated.count;
    for (check::Violation const& violation : verdicts.violations())
        sum += violation.count;
    return sum;
}

void Findings::add_to(check::Verdicts& all) const
{
    auto const id_of = [](std::string_view name) {
        auto const found =
            std::find_if(std::begin(laws), std::end(laws),
                         [&](Law const& invariant) { return invariant.name == name; });
        return LawId{static_cast<std::size_t>(found - std::begin(laws))};
    };
    for (sim::Property const& property : verdicts.properties())
        all.exercised(id_of(property.name), property.exercised);
    for (check::Violation const& violation : verdicts.violations())
        all.violated(id_of(violation.name), violation);
}

void Findings::add_to(kafka::Findings& all) const
{
    for (auto const& [key, repeated] : notices_)
        all.push_back(kafka::Finding::note(
            key.first, key.second,
            repeated.count == 1
                ? repeated.first
                : fmt::format("{} (first of {} occurrences)", repeated.first, repeated.count)));
}

}  // namespace odradek::kafka::serving
