// Marks a switch, where it is read, as a fix that no Kafka release has. Kafka behaves as the code
// does when the value is false.
#pragma once

namespace odradek::kafka {

constexpr bool proposed_fix(bool is_enabled) { return is_enabled; }

}  // namespace odradek::kafka
