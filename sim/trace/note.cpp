#include "sim/trace/note.h"

namespace odradek::sim {

std::string Who::process(NodeId node) const { return "process " + std::to_string(node.value); }

std::string Who::member(std::int32_t id) const { return "member " + std::to_string(id); }

std::shared_ptr<Who const> const& nobody_known()
{
    static std::shared_ptr<Who const> const defaults = std::make_shared<Who>();
    return defaults;
}

}  // namespace odradek::sim
