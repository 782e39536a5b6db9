// Which build this is: a seed repeats a run of the same build only.
#pragma once

namespace odradek::cli {

extern char const* const version;  // From meson.build.
extern char const* const build;    // The commit, "4f2c1a9", with "-dirty" if sources were changed.
extern char const* const source_digest;

}  // namespace odradek::cli
