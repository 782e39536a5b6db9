#include "model/base/words/zookeeper.h"

#include <utility>

#include <fmt/format.h>

#include "model/base/words/listed.h"
#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

namespace {

sim::Note ensemble_note(std::string line, std::string plain)
{
    sim::Note note{std::move(line)};
    note.plain = std::move(plain);
    note.about.push_back(subject(Matter::Kind::quorum));
    return note;
}

}  // namespace

sim::Note words_of(EnsembleLeaderSought const& is, sim::Who const& who)
{
    using Why = EnsembleLeaderSought::Why;
    switch (is.why) {
    case Why::starts:
        break;
    case Why::lost_leader: {
        std::string const leader = name(is.leader, who);
        return in_sense(
            is.why,
            ensemble_note(
                fmt::format("lost leader {}: enters LOOKING and disconnects all clients", leader),
                fmt::format("has lost contact with {}, the ZooKeeper leader, and starts an "
                            "election; its clients have to wait",
                            leader)));
    }
    case Why::lost_majority:
        return in_sense(is.why,
                        ensemble_note("lost the quorum: enters LOOKING and disconnects all clients",
                                      "is no longer the ZooKeeper leader because it has lost the "
                                      "quorum; its clients have to wait"));
    }
    return in_sense(is.why, ensemble_note("LOOKING for a leader",
                                          "looks for a leader of the ZooKeeper ensemble"));
}

sim::Note words_of(EnsembleLed const& is, sim::Who const& who)
{
    if (is.servers == 1)
        return ensemble_note("ready as the only server in the ensemble",
                             "is ready as the only server in the ZooKeeper ensemble");
    std::vector<std::string> followers;
    for (sim::NodeId const node : is.followers)
        followers.push_back(name(node, who));
    std::string const with = listed(followers);
    return ensemble_note(
        fmt::format("LEADING epoch {}, with {} of {} servers", is.epoch, followers.size() + 1,
                    is.servers),
        fmt::format("leads the ZooKeeper ensemble in epoch {}, followed by {}", is.epoch, with));
}

sim::Note words_of(EnsembleFollowed const& is, sim::Who const& who)
{
    std::string const leader = name(is.leader, who);
    return ensemble_note(
        fmt::format("FOLLOWING {} in epoch {}", leader, is.epoch),
        fmt::format("follows {}, the ZooKeeper leader, and accepts clients", leader));
}

sim::Note words_of(FollowerSynchronized const& is, sim::Who const& who)
{
    std::string const follower = name(is.follower, who);
    std::string const steps = fmt::format("{} transaction{}", is.steps, is.steps == 1 ? "" : "s");
    std::string const what = is.snapshot ? "a snapshot and " + steps : steps;
    return ensemble_note(fmt::format("synchronizes {} with {}{}", follower, what,
                                     is.cut ? ", after truncating its log" : ""),
                         fmt::format("brings {} up to date with {}", follower, what));
}

sim::Note words_of(SessionEnded const& is, sim::Who const& /*who*/)
{
    std::string const gone =
        is.ephemerals.empty() ? std::string{} : ": " + listed(is.ephemerals, 3) + " deleted";
    std::string const with_it =
        is.ephemerals.empty() ? std::string{} : ", and deletes " + listed(is.ephemerals, 3);
    sim::Note note{
        fmt::format("session {:#x} {}{}", is.session, is.expired ? "expired" : "closed", gone)};
    note.plain =
        is.expired
            ? fmt::format("expires session {:#x} after the client's session timeout{}", is.session,
                          with_it)
            : fmt::format("closes session {:#x} at the client's request{}", is.session, with_it);
    return note;
}

sim::Note words_of(TransactionLogUnusable const& /*is*/, sim::Who const& /*who*/)
{
    return ensemble_note("halts: checksum mismatch in the transaction log",
                         "halts: it cannot read its ZooKeeper data because of a checksum mismatch");
}

sim::Note words_of(TransactionLogFailed const& is, sim::Who const& /*who*/)
{
    return ensemble_note(fmt::format("halts: disk error ({})", is.error),
                         fmt::format("halts: disk error on its ZooKeeper data ({})", is.error));
}

sim::Note words_of(ZooKeeperSession const& is, sim::Who const& who)
{
    using Now = ZooKeeperSession::Now;
    std::string const server = name(is.server, who);
    auto const say = [&](std::string line, std::string plain) {
        sim::Note note{std::move(line)};
        note.plain = std::move(plain);
        return in_sense(is.now, std::move(note));
    };
    switch (is.now) {
    case Now::begun:
        return say(fmt::format("ZooKeeper session {:#x} established on {}, timeout {}", is.session,
                               server, brief(is.timeout)),
                   fmt::format("establishes a ZooKeeper session on {}", server));
    case Now::resumed:
        return say(fmt::format("ZooKeeper session {:#x} resumed on {}", is.session, server),
                   fmt::format("resumes its ZooKeeper session on {}", server));
    case Now::disconnected:
        return say(fmt::format("connection to ZooKeeper at {} lost", server),
                   fmt::format("has lost its connection to ZooKeeper at {}", server));
    case Now::silent:
        return say(
            fmt::format("no response from ZooKeeper server {}: tries another server", server),
            fmt::format("times out waiting for ZooKeeper server {} and tries another server",
                        server));
    case Now::expired:
        break;
    }
    return say(fmt::format("ZooKeeper session {:#x} expired", is.session),
               "learns that its ZooKeeper session has expired");
}

}  // namespace odradek::kafka::words
