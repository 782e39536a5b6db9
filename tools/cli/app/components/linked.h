// The components of this program. Only for the sources that tools/meson.build compiles once for
// each program.
#pragma once

#include <algorithm>
#include <array>

#include "tools/cli/app/components/component.h"

// Defaults for tools that read a source without its build flags.
#ifndef ODRADEK_COMPONENTS
#define ODRADEK_COMPONENTS base
#define ODRADEK_REAL true
#endif

namespace odradek::cli {

constexpr bool is_linked(Component component)
{
    using enum Component;
    constexpr std::array linked{ODRADEK_COMPONENTS};
    return std::find(linked.begin(), linked.end(), component) != linked.end();
}

}  // namespace odradek::cli
