// Keeps the values of Kafka's password keys out of messages and files. No run depends on them.
#pragma once

#include <string>
#include <string_view>

namespace odradek::kafka {

struct Node;

// Replaces the passwords in a scenario with a constant. Programs keep their environment.
void hide_passwords(Node& node);

// For display: overwrites the value in `"KEY": VALUE` and `KEY=VALUE` with as many asterisks. The
// text may be invalid JSON, and the key may be misspelt.
std::string mask_passwords(std::string_view text);

// For an argument of --set and similar options. The result selects the same run.
std::string mask_setting(std::string const& setting);

}  // namespace odradek::kafka
