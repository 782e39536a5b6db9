#include "tools/cli/runner/runs/determinism.h"

#include <array>
#include <cstring>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "model/scenario/units.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/runner/runs/causes.h"
#include "tools/cli/runner/runs/lockstep.h"

namespace odradek::cli {

namespace {

constexpr std::int64_t share_scale = 1'000'000;

std::optional<std::int64_t> parsed_share(std::string_view text)
{
    if (text.empty())
        return share_scale;
    bool const percent = text.ends_with('%');
    if (percent)
        text.remove_suffix(1);
    kafka::Parsed<std::int64_t> const parsed =
        kafka::parse_scaled(text, percent ? share_scale / 100 : share_scale);
    bool const good = parsed.value && *parsed.value > 0 && *parsed.value <= share_scale;
    return good ? parsed.value : std::nullopt;
}

// Blocks of changing sizes that come and go, full of other bytes each time.
class Ballast {
public:
    void shift()
    {
        for (int i = 0; i < 3; ++i) {
            state_ = state_ * 6364136223846793005 + 1442695040888963407;
            std::size_t const size = std::size_t{16} << ((state_ >> 33) % 8);
            std::unique_ptr<char[]> block(new char[size]);
            std::memset(block.get(), static_cast<int>(state_ >> 56), size);
            blocks_[(state_ >> 40) % blocks_.size()] = std::move(block);
        }
    }

private:
    std::array<std::unique_ptr<char[]>, 1024> blocks_;
    std::uint64_t state_{1};
};

std::string lines_of(std::vector<sim::StoryEvent> const& events)
{
    return events.empty() ? "    the run had already ended\n" : numbered_lines(events);
}

// The first event that was another one the second time, both in words. Empty: there is none.
std::string find_nondeterminism(RunRequest const& request, std::atomic<bool> const& interrupted)
{
    Ballast ballast;
    kafka::Cluster first(request.scenario, request.seed);
    ballast.shift();
    kafka::Cluster second(request.scenario, request.seed);
    auto const between = [&](std::vector<sim::StoryEvent> const&) {
        ballast.shift();
        return !interrupted && (!request.until || first.now() <= *request.until);
    };
    std::optional<Divergence> found;
    RunRecord both;
    keep_failure(
        both, [&] { found = find_divergence(first, second, Compared::also_under_way, between); });
    if (both.outcome == Outcome::broken)
        return fmt::format("one of the two runs ended with an internal error: {}\n", both.error);
    if (!found)
        return {};
    if (says_the_same(found->left, found->right))
        return fmt::format("after event {}, the second run had different events pending\n{}",
                           found->position + 1, lines_of(found->left));
    return fmt::format("event {} differs between the two runs; first run:\n{}  second run:\n{}",
                       found->position + 1, lines_of(found->left), lines_of(found->right));
}

}  // namespace

bool is_share(std::string_view text) { return parsed_share(text).has_value(); }

sim::Ratio read_share(std::string_view option, std::string_view text)
{
    std::optional<std::int64_t> const share = parsed_share(text);
    if (!share)
        throw usage_error(fmt::format("{}: \"{}\" is not a valid fraction", option, text),
                          "use a value such as 5% or 0.05, or omit the value to check every run");
    return {static_cast<std::uint64_t>(*share), share_scale};
}

bool is_in_share(std::uint64_t run, sim::Ratio share)
{
    auto const so_far = [&](std::uint64_t runs) {
        return static_cast<std::uint64_t>(sim::UnsignedWide{runs} * share.numerator /
                                          share.denominator);
    };
    return run == 0 || so_far(run) != so_far(run - 1);
}

void run_twice(RunRecord& record, RunRequest const& request, std::atomic<bool> const& interrupted)
{
    if (record.outcome != Outcome::broken) {
        record.run_twice = true;
        record.divergence = find_nondeterminism(request, interrupted);
    }
}

}  // namespace odradek::cli
