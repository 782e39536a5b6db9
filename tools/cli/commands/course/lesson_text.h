// A lesson as text for a terminal.
#pragma once

#include <cstddef>
#include <string>

#include "tools/cli/commands/course/markdown.h"

namespace odradek::lessons {

// In lines of at most `width` columns. Commands longer than that go on behind a backslash, so they
// work as they stand there.
std::string lesson_text(Node const& page, std::size_t width);

}  // namespace odradek::lessons
