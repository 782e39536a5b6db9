// The parts of the command line that a checkout builds on first use. The installed program has all
// of them; tools/meson.build also links smaller programs, which tools/odradek starts.
#pragma once

#include <cstdint>

namespace odradek::cli {

enum class Component : std::uint8_t {
    base,
    extensions,  // Tiered storage, share groups and replica moves.
    analysis,
    kafka,
    course,
    real,
    serve,
    test,
    importer,
    all,
};

// Stores main()'s arguments for require_component().
void remember_command_line(char** argv);

// Returns if this program has the component. Otherwise the launcher replaces this process, builds
// the component and repeats the command, so call it before reading stdin or writing anything.
void require_component(Component component);

}  // namespace odradek::cli
