// An exhibit on a real cluster: the flaw as brokers of Kafka do it, and beside it a control, which
// differs in one thing and loses nothing.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/cli/commands/museum/museum.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/output/values.h"
#include "tools/cli/real/host/kafka_home.h"
#include "tools/cli/real/real_run.h"
#include "tools/cli/runner/options/arguments.h"

namespace odradek::cli {

// What real clusters can do of it: the exhibit of the same name in scenarios/found/. UserError that
// says why if they cannot.
FoundExhibit staged_for_real(FoundExhibit const& found);
// It goes by the rules of that version.
FoundExhibit by_rules_of(FoundExhibit found, kafka::KafkaVersion version);

struct RealVisit {
    Visit visit;
    std::vector<std::vector<RealRun::TimelineEntry>> flawed;  // What was done in each run.
    std::vector<std::vector<RealRun::TimelineEntry>> fixed;
};

struct RealVisitOptions {
    std::string release;
    ScenarioArguments arguments;
    Format format{Format::text};
    std::optional<SeedRange> seeds;
    std::optional<std::uint64_t> fix_seeds;
    std::string out{};
};

struct RealVisitPlan {
    std::uint64_t first_seed{1};
    std::uint64_t times{1};
    std::uint64_t controls{1};
    std::string out{};  // Keeps the run folders below bug-SEED/ and control-SEED/, if not empty.
    bool virtual_time{false};
};

// One run after the other. `say` gets a line at the start and the end of each.
RealVisit visit_for_real(FoundExhibit const& staged, KafkaHome const& kafka,
                         RealVisitPlan const& plan,
                         std::function<void(std::string_view)> const& say);

// What was done, what was seen, and the control beside it.
std::string real_visit_text(RealVisit const& real, KafkaHome const& kafka, bool verbose,
                            Paint const& paint);

}  // namespace odradek::cli
