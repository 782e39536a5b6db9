// The creation or deletion of a topic by an admin client, whose duration a run reports.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace odradek::kafka {

struct TopicOperation {
    enum class Kind : std::uint8_t { creation, deletion };

    Kind kind{Kind::creation};
    std::string topic;

    std::string_view verb() const { return kind == Kind::creation ? "create" : "delete"; }
    std::string label() const { return std::string{verb()} + " topic " + topic; }
};

}  // namespace odradek::kafka
