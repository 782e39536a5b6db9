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

sim::Note words_of(EnsembleLeaderSought const& event, sim::Who const& node_names)
{
    using Why = EnsembleLeaderSought::Why;
    switch (event.reason) {
    case Why::starts:
        break;
    case Why::lost_leader: {
        std::string const leader = name(event.leader, node_names);
        return with_variant(
            event.reason,
            ensemble_note(
                fmt::format("lost leader {}: enters LOOKING and disconnects all clients", leader),
                fmt::format("has lost contact with {}, the ZooKeeper leader, and starts an "
                            "election; its clients have to wait",
                            leader)));
    }
    case Why::lost_majority:
        return with_variant(
            event.reason,
            ensemble_note("lost the quorum: enters LOOKING and disconnects all clients",
                          "is no longer the ZooKeeper leader because it has lost the "
                          "quorum; its clients have to wait"));
    }
    return with_variant(
        event.reason,
        ensemble_note("LOOKING for a leader", "looks for a leader of the ZooKeeper ensemble"));
}

sim::Note words_of(EnsembleLed const& event, sim::Who const& node_names)
{
    if (event.servers == 1)
        return ensemble_note("ready as the only server in the ensemble",
                             "is ready as the only server in the ZooKeeper ensemble");
    std::vector<std::string> followers;
    for (sim::NodeId const node : event.followers)
        followers.push_back(name(node, node_names));
    std::string const follower_list = listed(followers);
    return ensemble_note(fmt::format("LEADING epoch {}, with {} of {} servers", event.epoch,
                                     followers.size() + 1, event.servers),
                         fmt::format("leads the ZooKeeper ensemble in epoch {}, followed by {}",
                                     event.epoch, follower_list));
}

sim::Note words_of(EnsembleFollowed const& event, sim::Who const& node_names)
{
    std::string const leader = name(event.leader, node_names);
    return ensemble_note(
        fmt::format("FOLLOWING {} in epoch {}", leader, event.epoch),
        fmt::format("follows {}, the ZooKeeper leader, and accepts clients", leader));
}

sim::Note words_of(FollowerSynchronized const& event, sim::Who const& node_names)
{
    std::string const follower = name(event.follower, node_names);
    std::string const transactions =
        fmt::format("{} transaction{}", event.transactions, event.transactions == 1 ? "" : "s");
    std::string const contents = event.snapshot ? "a snapshot and " + transactions : transactions;
    return ensemble_note(fmt::format("synchronizes {} with {}{}", follower, contents,
                                     event.truncated ? ", after truncating its log" : ""),
                         fmt::format("brings {} up to date with {}", follower, contents));
}

sim::Note words_of(SessionEnded const& event, sim::Who const& /*node_names*/)
{
    std::string const deleted =
        event.ephemerals.empty() ? std::string{} : ": " + listed(event.ephemerals, 3) + " deleted";
    std::string const plain_deleted =
        event.ephemerals.empty() ? std::string{} : ", and deletes " + listed(event.ephemerals, 3);
    sim::Note note{fmt::format("session {:#x} {}{}", event.session,
                               event.expired ? "expired" : "closed", deleted)};
    note.plain = event.expired
                     ? fmt::format("expires session {:#x} after the client's session timeout{}",
                                   event.session, plain_deleted)
                     : fmt::format("closes session {:#x} at the client's request{}", event.session,
                                   plain_deleted);
    return note;
}

sim::Note words_of(TransactionLogUnusable const& /*event*/, sim::Who const& /*node_names*/)
{
    return ensemble_note("halts: checksum mismatch in the transaction log",
                         "halts: it cannot read its ZooKeeper data because of a checksum mismatch");
}

sim::Note words_of(TransactionLogFailed const& event, sim::Who const& /*node_names*/)
{
    return ensemble_note(fmt::format("halts: disk error ({})", event.error),
                         fmt::format("halts: disk error on its ZooKeeper data ({})", event.error));
}

sim::Note words_of(ZooKeeperSession const& event, sim::Who const& node_names)
{
    using Now = ZooKeeperSession::Now;
    std::string const server = name(event.server, node_names);
    auto const session_note = [&](std::string line, std::string plain) {
        sim::Note note{std::move(line)};
        note.plain = std::move(plain);
        return with_variant(event.state, std::move(note));
    };
    switch (event.state) {
    case Now::begun:
        return session_note(fmt::format("ZooKeeper session {:#x} established on {}, timeout {}",
                                        event.session, server, brief(event.timeout)),
                            fmt::format("establishes a ZooKeeper session on {}", server));
    case Now::resumed:
        return session_note(
            fmt::format("ZooKeeper session {:#x} resumed on {}", event.session, server),
            fmt::format("resumes its ZooKeeper session on {}", server));
    case Now::disconnected:
        return session_note(fmt::format("connection to ZooKeeper at {} lost", server),
                            fmt::format("has lost its connection to ZooKeeper at {}", server));
    case Now::silent:
        return session_note(
            fmt::format("no response from ZooKeeper server {}: tries another server", server),
            fmt::format("times out waiting for ZooKeeper server {} and tries another server",
                        server));
    case Now::expired:
        break;
    }
    return session_note(fmt::format("ZooKeeper session {:#x} expired", event.session),
                        "learns that its ZooKeeper session has expired");
}

}  // namespace odradek::kafka::words
