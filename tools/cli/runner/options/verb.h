// A command of the command line. The file that implements it provides its options and its function;
// tools/cli/app/verbs.cpp adds its name and summary. The function prints its result on stdout and
// returns the exit code. It throws UserError for invalid input.
#pragma once

#include <functional>
#include <memory>
#include <utility>

#include "tools/cli/host/exit_code.h"
#include "tools/cli/runner/options/options.h"

namespace odradek::cli {

struct Subcommand {
    // The action that executes the command with its parsed arguments.
    using Deed = std::function<ExitCode()>;

    template <class Arguments>
    Subcommand(void (*options)(Options&, Arguments&), ExitCode (*perform)(Arguments const&),
               char const* usage = "")
        : examples(usage), declare([options, perform](Options& parser) -> Deed {
              auto const arguments = std::make_shared<Arguments>();
              options(parser, *arguments);
              return [perform, arguments] { return perform(*arguments); };
          })
    {
    }

    explicit Subcommand(std::function<Deed(Options&)> options) : declare(std::move(options)) {}

    char const* name{""};
    char const* doc{""};
    char const* examples{""};    // The end of its help.
    char const* group{""};       // Its heading in the help.
    void (*prepare)(){nullptr};  // Called before its arguments are parsed.
    std::function<Deed(Options&)> declare;
};

}  // namespace odradek::cli
