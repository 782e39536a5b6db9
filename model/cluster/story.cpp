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

sim::Note words_of(ProcessKilled const& is, sim::Who const& who)
{
    if (is.starts_again)
        return fmt::format("{} is killed and restarted", name(is.process, who));
    return trace_only_note(
        fmt::format("{} is killed; its files and page cache survive", name(is.process, who)));
}

sim::Note words_of(MemberChanged const& is, sim::Who const& who)
{
    return fmt::format("{} {}", name(is.process, who), is.starts ? "starts" : "shuts down");
}

sim::Note words_of(BackInSync const& is, sim::Who const& who)
{
    return fmt::format("{} is back in sync{}{}", name(is.process, who),
                       is.upgraded ? ", running Kafka " + to_string(*is.upgraded) : "",
                       is.next ? "; the next server is " + name(*is.next, who) : "");
}

sim::Note words_of(FileTorn const& is, sim::Who const& who)
{
    std::string const process = name(is.process, who);
    std::string line =
        fmt::format("{} {}: {} bytes kept, {} lost", process, is.path, is.kept, is.lost);
    // An index is rebuilt from its log.
    if (is.path.ends_with("index"))
        return trace_only_note(std::move(line));
    // A partition has a folder of its own, also in one of several log directories.
    std::string const folders = is.path.substr(0, is.path.rfind('/'));
    std::string const folder = folders.substr(folders.rfind('/') + 1);
    sim::Note note = std::move(line);
    note.plain = fmt::format("{} loses {} unflushed bytes of {} and keeps {} bytes", process,
                             is.lost, folder, is.kept);
    note.about.push_back(subject(Matter::Kind::partition, folder));
    return note;
}

sim::Note words_of(DiskReplaced const& is, sim::Who const& who)
{
    return fmt::format("{} is powered off and its disk{} is replaced with an empty one",
                       name(is.process, who), is.directory.empty() ? "" : " for " + is.directory);
}

sim::Note words_of(BitTurned const& is, sim::Who const& who)
{
    if (is.path.empty())
        return fmt::format("{} has no data on disk to corrupt", name(is.process, who));
    return fmt::format("{} {}: one bit is flipped in byte {}", name(is.process, who), is.path,
                       is.byte);
}

sim::Note words_of(StepDone const& is, sim::Who const& /*who*/)
{
    return trace_only_note(is.is_request ? "requested" : "done");
}

sim::Note words_of(NothingToAsk const& /*is*/, sim::Who const& /*who*/)
{
    return std::string("no request is sent because there is nothing to change");
}

sim::Note words_of(FaultLeftOut const& /*is*/, sim::Who const& /*who*/)
{
    return std::string("skipped because it would exceed the chaos budget");
}

sim::Note words_of(DeedOver const& is, sim::Who const& who)
{
    std::vector<std::string> names;
    for (NodeId const node : is.processes)
        names.push_back(name(node, who));
    bool const one = names.size() == 1;
    std::string const all = listed(names);
    switch (is.verb) {
    case Verb::crash:
    case Verb::kill_client:
        return fmt::format("{} {} after {} crash", all, one ? "restarts" : "restart",
                           one ? "its" : "their");
    case Verb::shutdown:
        return fmt::format("{} {} after {} shutdown", all, one ? "restarts" : "restart",
                           one ? "its" : "their");
    case Verb::power_loss:
    case Verb::disk_wipe:
        return fmt::format("{} {} power and {}", all, one ? "regains" : "regain",
                           one ? "starts" : "start");
    case Verb::pause:
        return fmt::format("{} {}", all, one ? "resumes" : "resume");
    default:
        return fmt::format("the {}{}{} is restored", part_changed_by(is.verb),
                           names.empty() ? "" : " of ", all);
    }
}

sim::Note words_of(AllHealed const& is, sim::Who const& /*who*/)
{
    return fmt::format("all faults are healed; the cluster has {} to recover",
                       to_string(is.settle));
}

std::vector<sim::Note> notes_of(GroupReset const& reset, sim::Who const& /*who*/)
{
    std::vector<sim::Note> notes;
    for (std::string const& warning : reset.warnings())
        notes.emplace_back(warning);
    if (!reset.refusal().empty())
        notes.emplace_back(reset.refusal());
    for (GroupReset::Partition const& one : reset.partitions()) {
        std::string const partition = fmt::format("{}-{}", one.topic, one.id.partition);
        notes.emplace_back(one.offset
                               ? fmt::format("{} is reset to offset {}", partition, *one.offset)
                               : partition + " has no offset to reset to");
    }
    return notes;
}

}  // namespace odradek::kafka::words
