// The command line `odradek`: finds the verb, and turns what goes wrong into words and an exit
// code.
#include <cstdio>
#include <exception>
#include <filesystem>
#include <string_view>

#include <fmt/format.h>

#include "model/scenario/reader.h"
#include "model/scenario/sections/schemas.h"
#include "sim/containers/shelf.h"
#include "sim/ensure.h"
#include "sim/storage/storage.h"
#include "tools/cli/app/help.h"
#include "tools/cli/host/build_version.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/temporary_shelf.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/error_text.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/command_line.h"
#include "tools/cli/runner/runs/entry_points.h"

namespace odradek::cli {

namespace {

// The format and exit code that were asked for, also when the rest cannot be understood.
struct Wishes {
    bool json{false};
    bool serves{false};
    ExitCodeStyle style{ExitCodeStyle::plain};
};

Wishes wishes_in(int argc, char const* const* argv)
{
    Wishes wishes;
    wishes.serves = argc > 1 && std::string_view{argv[1]} == "serve";
    for (int i = 1; i < argc && std::string_view{argv[i]} != "--"; ++i) {
        std::string_view const word = argv[i];
        std::string_view const next = i + 1 < argc ? argv[i + 1] : "";
        auto const says = [&](std::string_view option, std::string_view value) {
            return (word == option && next == value) ||
                   (word.starts_with(option) && word.substr(option.size()).starts_with('=') &&
                    word.substr(option.size() + 1) == value);
        };
        wishes.json = wishes.json || says("--format", "json");
        if (says("--exit-code-style", "meson"))
            wishes.style = ExitCodeStyle::meson;
        if (says("--exit-code-style", "bisect"))
            wishes.style = ExitCodeStyle::bisect;
    }
    return wishes;
}

void report_as_asked(UserError const& error, Wishes const& wishes)
{
    if (wishes.json && wishes.serves)
        report_on_one_line(error);
    else
        report(error, wishes.json);
}

ExitCode perform(Command const& command)
{
    if (command.version) {
        fmt::print("odradek {} ({})\n", version, build);
        return ExitCode::held;
    }
    if (command.help) {
        fmt::print("{}", help_of(command.verb));
        return ExitCode::held;
    }
    if (command.verb.empty()) {
        fmt::print("{}", short_help());
        return ExitCode::held;
    }
    return command.perform();
}

ExitCode guarded(int argc, char const* const* argv, Wishes const& wishes)
{
    try {
        ExitCode const code = perform(parse_command(argc, argv, verbs()));
        if (std::fflush(stdout) != 0 || std::ferror(stdout) != 0)
            throw io_error("<stdout>", "cannot be written");
        return code;
    } catch (UserError const& error) {
        report_as_asked(error, wishes);
        return error.code;
    } catch (sim::StorageError const& error) {
        report_as_asked(UserError{ExitCode::io, error.path, error.message, error.suggestion},
                        wishes);
        return ExitCode::io;
    } catch (sim::BrokenLaw const& broken) {
        report_as_asked(UserError{ExitCode::internal, {}, sim::to_string(broken), bug_hint},
                        wishes);
    } catch (std::exception const& error) {
        if (is_too_little_memory(error)) {
            report_as_asked(UserError{ExitCode::memory,
                                      {},
                                      "out of memory",
                                      "use fewer --jobs or a smaller scenario"},
                            wishes);
            return ExitCode::memory;
        }
        // fmt throws when a write fails, and so does std::filesystem.
        if (std::ferror(stdout) != 0 || std::ferror(stderr) != 0) {
            report_as_asked(
                io_error(std::ferror(stdout) != 0 ? "<stdout>" : "<stderr>", "cannot be written"),
                wishes);
            return ExitCode::io;
        }
        if (auto const* const file =
                dynamic_cast<std::filesystem::filesystem_error const*>(&error)) {
            report_as_asked(io_error(file->path1().string(), file->code().message()), wishes);
            return ExitCode::io;
        }
        report_as_asked(UserError{ExitCode::internal, {}, error.what(), bug_hint}, wishes);
    }
    return ExitCode::internal;
}

}  // namespace

}  // namespace odradek::cli

int main(int argc, char** argv)
{
    using namespace odradek::cli;
    initialize_program(argv);
    odradek::kafka::schema_compiler = entry_points.compile_schemas;
    odradek::sim::shelving.put = put_on_temporary_shelf;
    Wishes const wishes = wishes_in(argc, argv);
    set_exit_code_for_want_of_memory(number(ExitCode::memory, wishes.style));
    return number(guarded(argc, argv, wishes), wishes.style);
}
