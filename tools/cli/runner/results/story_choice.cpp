#include "tools/cli/runner/results/story_choice.h"

#include <algorithm>
#include <cctype>
#include <utility>

#include <fmt/format.h>

#include "model/base/text/spelling.h"
#include "model/cluster/group_view.h"
#include "model/cluster/outcome/results.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"

namespace odradek::cli {

namespace {

bool is_name_character(char c)
{
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '-' || c == '.';
}

// Whether `rest` continues a name. A final full stop does not; the index in "billing[0]" does.
bool continues_name(std::string_view rest)
{
    if (rest.starts_with('.'))
        return rest.size() > 1 && is_name_character(rest[1]);
    return !rest.empty() && (is_name_character(rest.front()) || rest.front() == '[');
}

// Simulates until the name appears. If it never does, `others` receives the known names, for
// spelling suggestions.
bool run_has_name(Variant const& variant, std::string const& name,
                  std::optional<sim::Instant> until, std::vector<std::string>& others)
{
    constexpr sim::Duration slice{1'000'000'000};
    kafka::Cluster cluster(variant.scenario, variant.first_seed);
    while (true) {
        std::vector<std::string> known = names_so_far(cluster);
        if (std::find(known.begin(), known.end(), name) != known.end())
            return true;
        bool const ends = cluster.over() || (until && cluster.now() >= *until);
        if (ends || interrupted_flag()) {
            others.insert(others.end(), known.begin(), known.end());
            return false;
        }
        cluster.run_until(cluster.now() + slice);
    }
}

}  // namespace

bool mentions(std::string_view text, std::string_view name)
{
    for (std::size_t at = text.find(name); at != std::string_view::npos;
         at = text.find(name, at + 1))
        if ((at == 0 || !is_name_character(text[at - 1])) &&
            !continues_name(text.substr(at + name.size())))
            return true;
    return false;
}

sim::StoryEvent part_about(sim::StoryEvent event, std::string_view name)
{
    if (event.node == name || (event.node.empty() && mentions(event.what, name)))
        return event;
    std::erase_if(event.notes, [&](std::string const& note) { return !mentions(note, name); });
    return event;
}

std::string StoryChoice::lines_of(sim::StoryEvent const& event) const
{
    if ((from && event.time < *from) || (to && event.time > *to))
        return {};
    return sim::story_lines(about.empty() ? event : part_about(event, about));
}

StoryChoice read_story_choice(std::string const& from, std::string const& to,
                              std::string const& about, bool has_story_option)
{
    for (auto const& [option, value] :
         {std::pair("--from", &from), std::pair("--to", &to), std::pair("--about", &about)})
        if (!value->empty() && !has_story_option)
            throw usage_error(fmt::format("{} needs --story", option),
                              "this option filters the trace that --story prints");
    StoryChoice choice;
    choice.about = about;
    if (!from.empty())
        choice.from = read_time("--from", from);
    if (!to.empty())
        choice.to = read_time("--to", to);
    if (choice.from && choice.to && *choice.to < *choice.from)
        throw usage_error(fmt::format("--to {} is before --from {}", to, from));
    return choice;
}

void check_choice(StoryChoice const& choice, std::vector<Variant> const& variants,
                  std::optional<sim::Instant> until)
{
    sim::Instant end;
    for (Variant const& variant : variants) {
        kafka::Run const& run = variant.scenario->run;
        end = std::max(end, sim::Instant{} + run.duration + run.settle);
    }
    if (until)
        end = std::min(end, *until);
    if (choice.from && *choice.from > end)
        throw usage_error(fmt::format("--from {}: the run has already ended at that time",
                                      sim::to_string(*choice.from)),
                          fmt::format("it ends at {}", sim::to_string(end)));
    if (choice.about.empty())
        return;
    std::vector<std::string> others;
    for (Variant const& variant : variants)
        if (run_has_name(variant, choice.about, until, others))
            return;
    if (interrupted_flag())
        return;
    std::string const suggestion =
        kafka::did_you_mean(kafka::nearest_names(choice.about, {others.begin(), others.end()}));
    throw usage_error(
        fmt::format("--about: nothing in this run is named \"{}\"", choice.about),
        suggestion.empty()
            ? "use a partition such as orders-0, or a process such as broker-1 or payments[0]"
            : suggestion);
}

std::vector<std::string> names_so_far(kafka::Cluster const& cluster)
{
    std::vector<std::string> names;
    for (std::size_t i = 0; i < cluster.node_count(); ++i)
        names.push_back(cluster.name(kafka::NodeId{static_cast<std::uint16_t>(i)}));
    kafka::check::ClusterEnd const state = cluster.state();
    for (kafka::check::PartitionEnd const& entry : state.partitions)
        names.push_back(cluster.names().partition(entry.partition));
    for (kafka::check::TransactionEnd const& entry : state.transactions)
        names.push_back(entry.transactional_id);
    for (auto const& [name, group] : kafka::view::groups(cluster))
        names.push_back(name);
    for (kafka::Workload const& workload : cluster.scenario().workloads)
        if (std::string group = kafka::group_of(workload);
            !group.empty() && !std::ranges::contains(names, group))
            names.push_back(std::move(group));
    return names;
}

}  // namespace odradek::cli
