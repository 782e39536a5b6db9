// A lesson as HTML, to stand beside its run.
#pragma once

#include <functional>
#include <string>

#include "tools/cli/commands/course/markdown.h"

namespace odradek::lessons {

// Without its title. `address`: where a link of the page leads to in the browser; empty: nowhere,
// and then it is text. Whatever is written in the page, only the form that a Node has is HTML.
std::string lesson_html(Node const& page,
                        std::function<std::string(std::string const&)> const& address);

}  // namespace odradek::lessons
