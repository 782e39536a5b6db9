#include "model/cluster/storage_check.h"

#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/check/verdicts.h"
#include "model/cluster/findings/finding_list.h"
#include "model/cluster/process.h"
#include "sim/storage/plugin_backend.h"

namespace odradek::kafka {

static Finding untested_plugin_notice(sim::PluginStorage const& plugin)
{
    std::string text = fmt::format("backend {} was not tested for ", plugin.name());
    if (std::vector<std::string_view> const unused = plugin.unused_functions(); !unused.empty())
        text += fmt::format("{} (never called) or ", fmt::join(unused, ", "));
    text += plugin.is_reopenable()
                ? "durability; use `odradek storage verify --backend plugin:LIB`"
                : "durability, paths and leftover files, which need its reopen and list functions";
    return Finding::note("backend-untested", "", text);
}

void StorageCheck::read_host(sim::HostId host, Situation const& cluster)
{
    read_.add(cluster.engine.disk(host), host, cluster.engine.network().name_of(host));
}

void StorageCheck::note_mismatch(std::string const& occasion, Situation const& cluster)
{
    // Only a plugin's files can have other paths, or exist without the disk's knowledge.
    if (auto const* const plugin = dynamic_cast<sim::PluginStorage const*>(storage_);
        plugin != nullptr && !read_.mismatch)
        read_.mismatch = plugin->compare_names();
    if (!read_.mismatch || violation_)
        return;
    violation_ =
        check::violation_of({metadata_topic, 0}, {cluster.now(), 0}, 1,
                            fmt::format("backend {} has wrong data {}: {}", storage_->name(),
                                        occasion, read_.mismatch->text()));
    violation_->name = storage_mismatch;
}

void StorageCheck::on_start(NodeId node, Situation const& cluster)
{
    sim::HostId const host = cluster.engine.host_of(node);
    if (violation_ || cluster.engine.disk(host).file_count() == 0)
        return;
    ++restarts_;
    read_host(host, cluster);
    note_mismatch(
        fmt::format("when {} restarts at {}", cluster.name(node), sim::to_string(cluster.now())),
        cluster);
}

ResultSection StorageCheck::section() const
{
    std::string const name(storage_->name());
    ResultSection section{"storage", "Storage backend"};
    if (!read_.mismatch) {
        section.summary = {
            storage_->failure().empty()
                ? fmt::format("{} returned {} correct bytes in {} file reads, at {} restart{} and "
                              "at the end.",
                              name, read_.bytes, read_.files, restarts_, restarts_ == 1 ? "" : "s")
                : name + " failed to write, so its files were not checked."};
        return section;
    }
    sim::Mismatch const& wrong = *read_.mismatch;
    section.summary = {fmt::format("The first mismatch of {} is in {}.", name, wrong.text())};
    section.tables.push_back(
        {"mismatches",
         "Mismatch",
         {{"backend", "backend"}, {"file", "file"}, {"offset", "offset"}, {"problem", "problem"}},
         {{name, wrong.path, static_cast<std::int64_t>(wrong.offset), wrong.problem}}});
    return section;
}

void StorageCheck::finish(Situation const& cluster, RunResult& result)
{
    for (sim::HostId host; host.value < cluster.engine.host_count(); host = host.next())
        read_host(host, cluster);
    note_mismatch("at the end of the run", cluster);
    result.sections.push_back(section());
    if (violation_) {
        add_violations({*violation_}, cluster.names, result);
        decide_verdict(result);
    } else if (auto const* const plugin = dynamic_cast<sim::PluginStorage const*>(storage_)) {
        result.findings.push_back(untested_plugin_notice(*plugin));
    }
}

}  // namespace odradek::kafka
