// The subject of an observation or a trace note: one part of the cluster's state.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "sim/trace/note.h"

namespace odradek::kafka {

// "log of orders-0 on broker-1", "group billing".
struct Matter {
    enum class Kind : std::uint16_t {
        condition,     // The health of a process and its host: up, slow, cut off.
        registration,  // A broker's registration with the controller: fenced or not.
        partition,     // The leader and ISR according to the controller.
        leader,        // The broker that considers itself the partition's leader.
        role,          // A broker's role in a partition.
        log,           // A replica's log: truncation, loss, compaction and deletion.
        quorum,        // The leadership of the metadata quorum.
        metadata_log,  // One node's copy of the metadata log.
        group,
        member,       // A client in its group.
        transaction,  // The state of a transactional id.
        coordinator,  // The coordinator for one partition of an internal topic.
    };
    Kind kind{};
    std::string name;  // The process, partition, group or transactional id; empty for the quorum.
    std::string on;    // The process that holds this state; empty if it is cluster-wide.

    auto operator<=>(Matter const&) const = default;
};

// A subject for sim::Note, used to trace causes. A note sets `decides` if it records a decision
// whose observation follows later, which links the two. It sets `about` if it only mentions a
// partition, a group or a transactional id.
inline sim::Subject subject(Matter::Kind kind, std::string name = {})
{
    return {static_cast<std::uint16_t>(kind), std::move(name)};
}
// The same as subject(), for use in sim::Note::decides.
inline sim::Subject decided(Matter::Kind kind, std::string name = {})
{
    return subject(kind, std::move(name));
}

// A note that starts with its subject: "orders-0: becomes leader in epoch 3".
inline sim::Note note_on(Matter::Kind kind, std::string name, std::string_view text)
{
    sim::Note note{name + ": " + std::string(text)};
    note.heading.line = name.size() + 2;
    note.about.push_back(subject(kind, std::move(name)));
    return note;
}
// `plain` is the wording for non-experts. If it is empty, the note is hidden from them.
inline sim::Note note_on(Matter::Kind kind, std::string name, std::string_view text,
                         std::string_view plain)
{
    std::string const heading = plain.empty() ? "" : name + ": ";
    sim::Note note = note_on(kind, std::move(name), text);
    note.plain = heading + std::string(plain);
    note.heading.plain = heading.size();
    return note;
}

// Tags a note with the subtype of its event, so that notes of different subtypes are not treated as
// repetitions of each other.
template <class Variant>
sim::Note with_variant(Variant variant, sim::Note note)
{
    note.gist.sense = static_cast<std::uint8_t>(variant);
    return note;
}

}  // namespace odradek::kafka
