#include "model/analysis/explain/saying.h"

namespace odradek::kafka::explain {

namespace {

using Kind = Matter::Kind;

}  // namespace

sim::Subject owner_of(Matter const& matter)
{
    switch (matter.kind) {
    case Kind::group:
    case Kind::transaction:
        return subject(matter.kind, matter.name);
    case Kind::quorum:
    case Kind::metadata_log:
        return subject(Kind::quorum);
    case Kind::condition:
    case Kind::registration:
    case Kind::member:
        return subject(Kind::condition, matter.name);
    default:
        return subject(Kind::partition, matter.name);
    }
}

Saying saying_of(sim::Note const& note)
{
    Saying saying{note.plain.value_or(note.line),
                  {},
                  note.plain ? note.heading.plain : note.heading.line,
                  note.gist};
    auto const add = [&](sim::Subject const& named) {
        saying.about.push_back(owner_of({static_cast<Kind>(named.kind), named.name, {}}));
    };
    for (sim::Subject const& named : note.about)
        add(named);
    if (note.decides)
        add(*note.decides);
    return saying;
}

}  // namespace odradek::kafka::explain
