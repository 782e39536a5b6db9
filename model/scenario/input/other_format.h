// Recognizes files that were passed as a scenario by mistake: server.properties, YAML or UTF-16.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

namespace odradek::kafka {

struct OtherFormat {
    std::size_t at{0};  // The byte offset of the text that reveals the format.
    std::size_t length{1};
    std::string_view message;  // "this is YAML, and a scenario is JSON"
    std::string_view suggestion;
};

// Returns nullopt if the text may be JSON, whether valid or not.
std::optional<OtherFormat> other_format(std::string_view text);

}  // namespace odradek::kafka
