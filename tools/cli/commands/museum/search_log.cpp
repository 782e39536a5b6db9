#include "tools/cli/commands/museum/search_log.h"

#include <algorithm>
#include <array>

namespace odradek::cli {

std::string_view to_string(MissReason reason)
{
    constexpr std::array names{"not-reached", "no-harm", "masked"};
    return names.at(static_cast<std::size_t>(reason));
}

SearchLog::SearchLog(kafka::Exhibit const& exhibit)
    : bug_(exhibit.flaw == kafka::Exhibit::Flaw::protocol ? exhibit.changed : exhibit.name)
{
}

void SearchLog::add(std::uint64_t seed, kafka::guided::Trial const& trial,
                    std::vector<kafka::Hit> const& hits)
{
    ++runs_;
    digests_[seed].push_back(trial.result.digest);
    if (std::ranges::any_of(hits, [&](kafka::Hit const& hit) {
            return hit.bug == bug_ && !hit.subject.is_provisional;
        }))
        ++runs_with_hits_;
}

bool SearchLog::differs_from(kafka::Scenario const& fixed,
                             std::atomic<bool> const& interrupted) const
{
    for (auto const& [seed, digests] : digests_) {
        kafka::guided::Search search(fixed, seed);
        for (std::string const& digest : digests) {
            auto const trial = search.next([&] { return interrupted.load(); });
            if (!trial || trial->result.digest != digest)
                return true;
        }
    }
    return false;
}

std::optional<MissReason> SearchLog::miss_reason(kafka::Scenario const& fixed,
                                                 std::atomic<bool> const& interrupted) const
{
    bool const is_reached = runs_with_hits_ > 0 || differs_from(fixed, interrupted);
    if (interrupted)
        return std::nullopt;
    if (!is_reached)
        return MissReason::not_reached;
    return 2 * failed_controls_ > runs_ ? MissReason::masked : MissReason::no_harm;
}

}  // namespace odradek::cli
