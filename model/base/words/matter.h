// What facts are about: a piece of the cluster's state.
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
        condition,     // Of a process and its host: up, slow, cut off.
        registration,  // Of a broker, with the controller: fenced or not.
        partition,     // As the controller has it: leader and ISR.
        leader,        // Of a partition: who leads, by his own word.
        role,          // Of a broker in a partition.
        log,           // Of a partition on a broker: what was cut, lost, compacted or deleted.
        quorum,        // Who leads the metadata quorum.
        metadata_log,  // Of a node of the quorum.
        group,
        member,       // A client in its group.
        transaction,  // Of a transactional id.
        coordinator,  // Of what is in a partition of an internal topic.
    };
    Kind kind{};
    std::string name;  // Of the process, partition, group, transactional id. Empty: of the quorum.
    std::string on;    // The process that has it; empty: there is one.

    auto operator<=>(Matter const&) const = default;
};

// For sim::Note. Who decides something of it now, and states the fact once it is certain, says so
// in `decides`: then the fact is known to come from there. Who only speaks of it says `about`: of a
// partition, a group or a transactional id. What has led to something is found by that.
inline sim::Subject subject(Matter::Kind kind, std::string name = {})
{
    return {static_cast<std::uint16_t>(kind), std::move(name)};
}
inline sim::Subject decided(Matter::Kind kind, std::string name = {})
{
    return subject(kind, std::move(name));
}

// A note that begins with what it is about: "orders-0: becomes leader in epoch 3".
inline sim::Note note_on(Matter::Kind kind, std::string name, std::string_view text)
{
    sim::Note note{name + ": " + std::string(text)};
    note.heading.line = name.size() + 2;
    note.about.push_back(subject(kind, std::move(name)));
    return note;
}
// The same in other words for who does not know the system; empty: to them it says nothing.
inline sim::Note note_on(Matter::Kind kind, std::string name, std::string_view text,
                         std::string_view plain)
{
    std::string const heading = plain.empty() ? "" : name + ": ";
    sim::Note note = note_on(kind, std::move(name), text);
    note.plain = heading + std::string(plain);
    note.heading.plain = heading.size();
    return note;
}

// Of a fact that may say several things, which it says.
template <class Sense>
sim::Note in_sense(Sense sense, sim::Note note)
{
    note.gist.sense = static_cast<std::uint8_t>(sense);
    return note;
}

}  // namespace odradek::kafka
