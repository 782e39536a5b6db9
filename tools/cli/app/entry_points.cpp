#include "tools/cli/runner/runs/entry_points.h"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <string>
#include <vector>

#include <unistd.h>

#include "model/serving/schemas/scenario_schemas.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/runner/options/arguments.h"
#include "tools/cli/runner/options/backend_choice.h"
#include "tools/durability/observed_store.h"
#include "tools/durability/process/store_server.h"
#include "tools/programs/services/mongodb_client.h"
#include "tools/serve/recording/recording.h"
#include "tools/serve/security/passwords.h"

namespace odradek::cli {

namespace {

constexpr bool is_complete = ODRADEK_COMPLETE;
constexpr bool has_real = ODRADEK_REAL;
char** original_arguments = nullptr;

// The base program learns that it needs one of the reader's hooks only when it reads the scenario.
// It then restarts as the complete program, which fails if the scenario came from standard input.
template <class... Arguments>
void read_in_complete_program(Arguments&... /*unused*/)
{
    for (char** argument = original_arguments; *argument != nullptr; ++argument)
        if (std::strcmp(*argument, "-") == 0)
            throw usage_error("this scenario needs the complete program, which is not built",
                              "pass the scenario as a file once");
    require_complete_program();
}

}  // namespace

constexpr EntryPoints entry_points{
    .run_reports = is_complete ? write_run_reports : nullptr,
    .run_client_events = is_complete ? client_events : nullptr,
    .real_run = is_complete && has_real ? run_beside_real : nullptr,
    .real_sweep = is_complete && has_real ? sweep_on_real_kafka : nullptr,
    .real_shrink = is_complete && has_real ? shrink_on_real_kafka : nullptr,
    .real_confirmation = is_complete && has_real ? real_confirmation_options : nullptr,
    .real_obstacle = is_complete && has_real ? real_confirmation_obstacle : nullptr,
    .real_exhibits = is_complete && has_real ? run_real_exhibits : nullptr,
    .recording = is_complete ? with_recording : nullptr,
    .compile_schemas = is_complete ? kafka::serving::compile_scenario_schemas
                                   : read_in_complete_program<kafka::Decoder>,
};

void initialize_program(char** argv)
{
    original_arguments = argv;
    if constexpr (is_complete) {
        if (argv[0] != nullptr && argv[1] != nullptr && argv[1] == mongodb_client_option)
            std::_Exit(run_mongodb_client(argv + 2));
        if (argv[0] != nullptr && argv[1] != nullptr && argv[1] == durability::store_server_option)
            durability::serve_store();
        if (durability::can_observe_stores())
            observed_store_opener = durability::open_observed_store;
        use_password_hashing();
    }
}

bool require_real_support(ScenarioArguments const& arguments)
{
    if (arguments.real.empty() && arguments.virtual_time)
        throw usage_error("--virtual-time only works with --real",
                          "add --real 4.4.0; the simulator always uses virtual time");
    if (arguments.real.empty())
        return false;
    if (!has_real)
        throw usage_error("this build does not support --real",
                          "build on Linux with -Dreal=enabled");
    require_complete_program();
    return true;
}

void require_complete_program()
{
    if (is_complete)
        return;
    char* const launcher = std::getenv("ODRADEK_LAUNCHER");
    if (launcher == nullptr)
        throw usage_error("this command needs the complete program",
                          "run the command with tools/odradek, which builds it");
    std::string option = "--complete";
    std::vector<char*> arguments{launcher, option.data()};
    for (char** argument = original_arguments + 1; *argument != nullptr; ++argument)
        arguments.push_back(*argument);
    arguments.push_back(nullptr);
    execv(launcher, arguments.data());
    throw io_error(launcher, std::strerror(errno));
}

}  // namespace odradek::cli
