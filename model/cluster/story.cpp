#include "model/cluster/story.h"

#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "model/base/words/listed.h"
#include "model/base/words/matter.h"
#include "model/base/words/name.h"
#include "model/scenario/verbs.h"

namespace odradek::kafka::words {

namespace {

// A trace line without a beginner's explanation, which would only repeat the action.
sim::Note trace_only_note(std::string line)
{
    sim::Note note = std::move(line);
    note.plain = "";
    return note;
}

std::string_view part_changed_by(Verb verb)
{
    if (verb == Verb::remote_store)
        return "remote store";
    return verb == Verb::set_workload ? "workload" : verb_row(verb).category;
}

}  // namespace

sim::Note words_of(ProcessKilled const& event, sim::Who const& who)
{
    if (event.starts_again)
        return fmt::format("{} is killed and restarted", name(event.process, who));
    return trace_only_note(
        fmt::format("{} is killed; its files and page cache survive", name(event.process, who)));
}

sim::Note words_of(MemberChanged const& event, sim::Who const& who)
{
    return fmt::format("{} {}", name(event.process, who), event.starts ? "starts" : "shuts down");
}

sim::Note words_of(BackInSync const& event, sim::Who const& who)
{
    return fmt::format("{} is back in sync{}{}", name(event.process, who),
                       event.upgraded ? ", running Kafka " + to_string(*event.upgraded) : "",
                       event.next ? "; the next server is " + name(*event.next, who) : "");
}

sim::Note words_of(FileTorn const& event, sim::Who const& who)
{
    std::string const process = name(event.process, who);
    std::string line =
        fmt::format("{} {}: {} bytes kept, {} lost", process, event.path, event.kept, event.lost);
    // An index is rebuilt from its log.
    if (event.path.ends_with("index"))
        return trace_only_note(std::move(line));
    // A partition has a folder of its own, also in one of several log directories.
    std::string const folders = event.path.substr(0, event.path.rfind('/'));
    std::string const folder = folders.substr(folders.rfind('/') + 1);
    sim::Note note = std::move(line);
    note.plain = fmt::format("{} loses {} unflushed bytes of {} and keeps {} bytes", process,
                             event.lost, folder, event.kept);
    note.about.push_back(subject(Matter::Kind::partition, folder));
    return note;
}

sim::Note words_of(DiskReplaced const& event, sim::Who const& who)
{
    return fmt::format("{} is powered off and its disk{} is replaced with an empty one",
                       name(event.process, who),
                       event.directory.empty() ? "" : " for " + event.directory);
}

sim::Note words_of(BitFlipped const& event, sim::Who const& who)
{
    if (event.path.empty())
        return fmt::format("{} has no data on disk to corrupt", name(event.process, who));
    return fmt::format("{} {}: one bit is flipped in byte {}", name(event.process, who), event.path,
                       event.byte);
}

sim::Note words_of(StepDone const& event, sim::Who const& /*who*/)
{
    return trace_only_note(event.is_request ? "requested" : "done");
}

sim::Note words_of(NoRequestNeeded const& /*event*/, sim::Who const& /*who*/)
{
    return std::string("no request is sent because there is nothing to change");
}

sim::Note words_of(FaultSkipped const& /*event*/, sim::Who const& /*who*/)
{
    return std::string("skipped because it would exceed the chaos budget");
}

sim::Note words_of(StepEffectEnded const& event, sim::Who const& who)
{
    std::vector<std::string> names;
    for (NodeId const node : event.processes)
        names.push_back(name(node, who));
    bool const is_single = names.size() == 1;
    std::string const name_list = listed(names);
    switch (event.verb) {
    case Verb::crash:
    case Verb::kill_client:
        return fmt::format("{} {} after {} crash", name_list, is_single ? "restarts" : "restart",
                           is_single ? "its" : "their");
    case Verb::shutdown:
        return fmt::format("{} {} after {} shutdown", name_list, is_single ? "restarts" : "restart",
                           is_single ? "its" : "their");
    case Verb::power_loss:
    case Verb::disk_wipe:
        return fmt::format("{} {} power and {}", name_list, is_single ? "regains" : "regain",
                           is_single ? "starts" : "start");
    case Verb::pause:
        return fmt::format("{} {}", name_list, is_single ? "resumes" : "resume");
    default:
        return fmt::format("the {}{}{} is restored", part_changed_by(event.verb),
                           names.empty() ? "" : " of ", name_list);
    }
}

sim::Note words_of(AllHealed const& event, sim::Who const& /*who*/)
{
    return fmt::format("all faults are healed; the cluster has {} to recover",
                       to_string(event.settle));
}

std::vector<sim::Note> notes_of(GroupReset const& reset, sim::Who const& /*who*/)
{
    std::vector<sim::Note> notes;
    for (std::string const& warning : reset.warnings())
        notes.emplace_back(warning);
    if (!reset.refusal().empty())
        notes.emplace_back(reset.refusal());
    for (GroupReset::Partition const& target : reset.partitions()) {
        std::string const partition = fmt::format("{}-{}", target.topic, target.id.partition);
        notes.emplace_back(target.offset
                               ? fmt::format("{} is reset to offset {}", partition, *target.offset)
                               : partition + " has no offset to reset to");
    }
    return notes;
}

}  // namespace odradek::kafka::words
