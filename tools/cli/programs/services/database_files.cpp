#include "tools/cli/programs/services/database_files.h"

#include <chrono>
#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include "model/serving/programs/program_text.h"
#include "sim/trace/digest.h"
#include "tools/cli/host/cache_directory.h"
#include "tools/cli/host/scratch_directory.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/programs/run/command_output.h"
#include "tools/cli/programs/run/guarded_process.h"
#include "tools/cli/programs/run/launch_builder.h"

namespace odradek::cli {

namespace {

// Runs a database's own tools in a temporary directory. It opens no port.
class DatabaseBuilder {
public:
    DatabaseBuilder(std::string name, kafka::ServiceSpec const& spec, Database const& database)
        : name_(std::move(name)), spec_(spec), database_(database)
    {
        create_empty_directory(files_);
        hand_over_to_unprivileged_user(scratch_.path(), scratch_.path() + "/work");
    }

    // Returns the directory with the files, which ends with this object.
    std::string const& build(std::string const& schema, std::string const& working_directory)
    {
        check(run_in_real_time(as_server(script(database_.initialize, {})), interrupted_flag()),
              "cannot be initialized");
        GuardedProcess server(as_server(database_.private_server));
        await(server, spec_.ready);
        release_shared_memory(files_);
        supervisor::Launch client = launch(script(database_.load_schema, schema));
        client.directory = working_directory;
        CommandOutput server_log;
        CommandOutput const loaded =
            run_in_real_time(client, interrupted_flag(), [&] { server_log.read_from(server); });
        if (loaded.status != 0 && !schema.empty() && !interrupted_flag())
            throw UserError{ExitCode::invalid, schema,
                            fmt::format("cannot be loaded into {}: {}", name_,
                                        kafka::wire::printable_line(loaded.tail(), SIZE_MAX)),
                            "correct the file"};
        check(loaded, "cannot be initialized");
        server.signal(database_.stop_signal);
        await(server, {});
        return files_;
    }

private:
    static Database::Words script(std::string const& text, std::string const& schema)
    {
        return {"/bin/sh", "-ec", "SCHEMA=$1\n" + text, "sh",
                schema.empty() ? "/dev/null" : schema};
    }

    supervisor::Launch launch(Database::Words const& words) const
    {
        ProgramSettings::Command command{words, database_.script_variables};
        command.environment.insert({{"FILES", files_}, {"SOCKET", socket_}});
        return tool_launch(command,
                           {{"{files}", files_},
                            {"{port}", database_.script_variables.at("PORT")},
                            {"{socket}", socket_}},
                           socket_);
    }

    supervisor::Launch as_server(Database::Words const& words) const
    {
        supervisor::Launch server = launch(words);
        server.is_unprivileged = true;
        return server;
    }

    // Waits for the text, or for the exit if it is empty.
    void await(GuardedProcess& server, std::string const& text) const
    {
        auto const deadline = std::chrono::steady_clock::now() + command_timeout;
        CommandOutput output;
        while (!output.status && !interrupted_flag() &&
               std::chrono::steady_clock::now() < deadline) {
            server.wait_for_output_or_exit(100);
            output.read_from(server);
            if (!text.empty() && output.merged.find(text) != std::string::npos)
                return;
        }
        if (!text.empty() && output.status == 0)
            output.status = 1;
        check(output, text.empty() ? "did not shut down" : "did not start");
    }

    void check(CommandOutput const& output, char const* problem) const
    {
        if (interrupted_flag())
            throw UserError{ExitCode::interrupted, {}, "interrupted"};
        if (output.status != 0)
            throw UserError{ExitCode::io,
                            {},
                            fmt::format("the service {} {}: {}", name_, problem,
                                        kafka::wire::printable_line(output.tail(), SIZE_MAX)),
                            ::geteuid() == 0 ? "check its installation; under root, it runs as the "
                                               "user nobody, who must be able to read it"
                                             : "check its installation"};
    }

    std::string name_;
    kafka::ServiceSpec const& spec_;
    Database const& database_;
    ScratchDirectory scratch_{"odradek-programs-"};
    std::string socket_{scratch_.path() + "/work"};
    std::string files_{socket_ + "/files"};
};

std::string database_cache_key(Database const& database, std::string const& schema)
{
    std::string const& server = database.private_server.front();
    sim::Digest digest;
    digest.add(static_cast<std::uint64_t>(
        std::filesystem::last_write_time(server).time_since_epoch().count()));
    digest.add(fmt::format("{}{}{}{}", database.private_server, database.script_variables,
                           database.initialize, database.load_schema));
    digest.add(schema.empty() ? "" : read_file(schema));
    return digest.text();
}

// Every edit of a schema leaves tens of megabytes behind.
void remove_unused_databases(std::filesystem::path const& cache)
{
    constexpr std::chrono::days unused{14};
    std::error_code ignored;
    for (auto const& entry : std::filesystem::directory_iterator(cache, ignored))
        if (entry.last_write_time(ignored) < std::filesystem::file_time_type::clock::now() - unused)
            std::filesystem::remove_all(entry.path(), ignored);
}

}  // namespace

std::string prepare_database_files(std::string const& name, kafka::ServiceSpec const& spec,
                                   Database const& database, std::string const& schema,
                                   std::string const& working_directory)
{
    std::filesystem::path const cache = cache_directory("databases", "database files");
    std::string const entry = cache / database_cache_key(database, schema);
    std::error_code absent;
    std::filesystem::last_write_time(entry, std::filesystem::file_time_type::clock::now(), absent);
    if (std::filesystem::is_directory(entry, absent))
        return entry;
    DatabaseBuilder builder(name, spec, database);
    std::string const& files = builder.build(schema, working_directory);
    std::string const unfinished = create_empty_directory(fmt::format("{}.{}", entry, ::getpid()));
    copy_service_files(files, unfinished);
    std::error_code lost_race;
    std::filesystem::rename(unfinished, entry, lost_race);
    std::filesystem::remove_all(unfinished, lost_race);
    remove_unused_databases(cache);
    return entry;
}

}  // namespace odradek::cli
