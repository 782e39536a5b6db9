// The architecture as a table: which folder may include which.
#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "tests/support/tidy.h"

namespace odradek::tidy {

namespace {

using Layer = std::vector<std::string_view>;

struct LayeredFolder {
    std::string_view path;
    // Lowest first. A part includes only parts of lower layers. "*" stands for every subfolder.
    std::vector<Layer> layers;
    Layer roles{};               // They communicate by messages, so none includes another.
    std::size_t open_layers{0};  // In this many of the lowest layers, parts may include each other.
};

std::vector<LayeredFolder> const& layered_folders()
{
    // clang-format off
    static std::vector<LayeredFolder> const folders = {
        {"", {{"sim"}, {"model"}, {"tools"}, {"tests"}}},
        {"model/", {
            {"base"},
            {"scenario"},
            {"kafka", "client"},
            {"check"},
            {"cluster"},
            {"causes"},
            {"analysis"},
            {"serving"}}},
        {"model/base/", {
            {"protocol", "versions", "switches", "config", "catalog", "text", "words", "external",
             "process/message", "process/names", "observations/observation", "messages/tagged"},
            {"record", "record_bytes"},
            {"metadata", "observations", "assignors"},
            {"messages", "words/moves"},
            {"process"},
            {"network"}},
         {}, 2},
        {"model/kafka/", {
            {"log", "metadata"},
            {"coordinator", "replica", "kraft", "machine", "zk/zookeeper"},
            {"controller", "group", "transaction", "tiered", "share", "zk/zk_controller"},
            {"broker", "zk/migration"},
            {"server"}},
         {"replica", "machine", "zk/zookeeper", "controller", "group", "transaction", "tiered",
          "share"}},
        {"model/serving/", {
            {"formats", "streams", "wire/codec", "wire/messages", "error_paths/operation"},
            {"schemas", "security"},
            {"wire"},
            {"observer", "restore"},
            {"application"},
            {"programs"},
            {"error_paths"},
            {"programs/program_phases"},
            {"gateway"}},
         {}, 1},
        {"tools/", {
            {"cli/host", "programs/supervisor"},
            {"cli/output", "durability"},
            {"cli/runner"},
            {"cli/report", "import", "real"},
            {"library"},
            {"assess/findings"},
            {"assess/explore", "serve"},
            {"assess", "programs"},
            {"programs/starter"},
            {"cli/commands"},
            {"bench", "cli/app", "compile", "integrations", "scripts"}}},
        {"tools/durability/", {{"disk"}, {"process"}, {"observed_store"}}},
        {"tools/cli/runner/", {
            {"options"}, {"runs"}, {"folders"}, {"loading"}, {"results"}, {"execution"}, {"trials"},
            {"campaign", "shrinking"}}},
        {"tools/real/", {
            {"relay"}, {"host"}, {"workloads"}, {"logs"}, {"servers"}, {"measurement"}, {"verdict"},
            {"timeline", "unsupported", "real_folder"}, {"virtual"}, {"real_run"},
            {"comparison", "real_target"}, {"real_command"}}},
        {"tools/cli/commands/", {{"*"}}},
    };
    // clang-format on
    return folders;
}

struct Position {
    std::string_view part;
    std::size_t layer;
};

// `path` is relative to the folder. A part is a subfolder or a file; the longest match wins.
std::optional<Position> position_in(LayeredFolder const& folder, std::string_view path)
{
    std::optional<Position> found;
    for (std::size_t layer = 0; layer < folder.layers.size(); ++layer) {
        for (std::string_view part : folder.layers[layer]) {
            if (part == "*")
                part = path.substr(0, path.find('/'));
            if (path.starts_with(part) && path.find_first_of("/.", part.size()) == part.size() &&
                (!found || part.size() > found->part.size()))
                found = Position{part, layer};
        }
    }
    return found;
}

void check_layers(LayeredFolder const& folder, Source const& source, Findings& findings)
{
    auto const relative = [&](std::string_view path) { return path.substr(folder.path.size()); };
    auto const is_role = [&](Position const& position) {
        return std::count(folder.roles.begin(), folder.roles.end(), position.part) > 0;
    };
    auto const from = position_in(folder, relative(source.path));
    if (!from) {
        if (folder.layers.front().front() != "*")
            findings.push_back(
                {source.path, 0, "is in no layer; add its folder to tests/support/layers.cpp"});
        return;
    }
    for (Include const& include : includes_of(source)) {
        if (!include.quoted || !include.path.starts_with(folder.path))
            continue;
        auto const report = [&](std::string text) {
            findings.push_back({source.path, include.line, std::move(text)});
        };
        auto const to = position_in(folder, relative(include.path));
        if (!to && folder.path.empty())
            report(include.path + " is not under sim/, model/, tools/ or tests/; include our files "
                                  "from the root, and packages in <>");
        if (!to || to->part == from->part)
            continue;
        if (is_role(*from) && is_role(*to))
            report(fmt::format("role {} includes role {}; send a message, or move the shared code "
                               "to a lower layer",
                               from->part, to->part));
        else if (to->layer > from->layer ||
                 (to->layer == from->layer && to->layer >= folder.open_layers))
            report(fmt::format("{} includes {}, which is not below it in tests/support/layers.cpp; "
                               "move the shared code to a lower layer",
                               from->part, to->part));
    }
}

// The headers of roles that hold only values. Commands may include them.
bool is_value_header(std::string_view path)
{
    static Layer const prefixes = {
        "model/client/admin/admin_request.h",
        "model/client/admin/group_reset.h",
        "model/client/latency_histogram.h",
        "model/client/producer/perf_report.h",
        "model/client/producer/producer_statistics.h",
        "model/kafka/controller/commit_observations.h",
        "model/kafka/controller/decision.h",
        "model/kafka/controller/placement.h",
        "model/kafka/coordinator/coordinator_record.h",
        "model/kafka/coordinator/internal_topic.h",
        "model/kafka/group/classic_member.h",
        "model/kafka/group/group_records.h",
        "model/kafka/group/offset_store.h",
        "model/kafka/log/checkpoint.h",
        "model/kafka/log/leader_epoch_cache.h",
        "model/kafka/log/meta_properties.h",
        "model/kafka/log/offset_map.h",
        "model/kafka/log/producer_state.h",
        "model/kafka/machine/use.h",
        "model/kafka/metadata/",
        "model/kafka/share/coordinator/state_records.h",
        "model/kafka/share/coordinator/state_store.h",
    };
    return std::ranges::any_of(prefixes, [&](auto prefix) { return path.starts_with(prefix); });
}

}  // namespace

void check_cluster_interface(std::map<std::string, Source> const& tree, Findings& findings)
{
    std::vector<std::pair<Source const*, std::string>> pending;  // With the chain of includes.
    for (auto const& [path, source] : tree) {
        if (source.is_cpp() && source.is_in("tools") && !source.is_in("tools/bench") &&
            !source.is_in("tools/library"))
            pending.emplace_back(&source, path);
    }
    std::set<std::string> seen;
    while (!pending.empty()) {
        auto const [source, chain] = pending.back();
        pending.pop_back();
        for (Include const& include : includes_of(*source)) {
            auto const found = tree.find(include.path);
            if (found == tree.end() || !seen.insert(include.path).second)
                continue;
            Source const& header = found->second;
            if ((header.is_in("model/kafka") || header.is_in("model/client")) &&
                !is_value_header(header.path))
                findings.push_back({source->path, include.line,
                                    fmt::format("{} includes the state machine {}; read values "
                                                "from model/analysis/view instead",
                                                chain, header.path)});
            else
                pending.emplace_back(&header, chain + " -> " + header.path);
        }
    }
}

void check_include_directions(Source const& source, Findings& findings)
{
    for (LayeredFolder const& folder : layered_folders()) {
        if (source.path.starts_with(folder.path))
            check_layers(folder, source, findings);
    }
}

}  // namespace odradek::tidy
