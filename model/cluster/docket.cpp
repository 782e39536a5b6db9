#include "model/cluster/docket.h"

#include "model/cluster/process.h"

namespace odradek::kafka {

void Docket::add(NodeId process, Observation const& fact, Engine const& engine, Names const& names)
{
    waiting_.emplace_back(engine.now(), engine.last().event.seq, process, fact);
    if (waiting_.size() >= at_once)
        judges(engine, names);
}

check::Judges& Docket::judges(Engine const& engine, Names const& names)
{
    while (seen_ < waiting_.size()) {
        Stated const& one = waiting_[seen_++];
        judges_.see({one.time, one.event, &engine.name_of_node(one.process), one.fact}, names);
    }
    waiting_.clear();
    seen_ = 0;
    return judges_;
}

}  // namespace odradek::kafka
