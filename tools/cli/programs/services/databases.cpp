#include "tools/cli/programs/services/databases.h"

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include <fmt/format.h>
#include <sys/shm.h>
#include <unistd.h>

#include "tools/cli/host/user_error.h"

namespace odradek::cli {

namespace {

struct DatabasePackage {
    std::string service;
    char const* name;
    std::vector<std::filesystem::path> directories;  // Searched after PATH.

    // The first of the names that is installed.
    std::filesystem::path find(std::initializer_list<char const*> programs) const
    {
        std::vector<std::filesystem::path> search;
        char const* const variable = std::getenv("PATH");
        std::istringstream entries(variable != nullptr ? variable : "");
        for (std::string entry; std::getline(entries, entry, ':');)
            if (entry.starts_with('/'))
                search.emplace_back(entry);
        search.insert(search.end(), directories.begin(), directories.end());
        for (char const* const program : programs)
            for (std::filesystem::path const& directory : search)
                if (::access((directory / program).c_str(), X_OK) == 0)
                    return directory / program;
        throw UserError{
            ExitCode::io,
            {},
            fmt::format("the service {} needs {}, which is not installed", service,
                        *programs.begin()),
            fmt::format("install the package {0}, as in `apt-get install {0}`, or add it to PATH",
                        name)};
    }
};

// The user's arguments may override those of `common`, but not the address.
Database::Words server_words(std::string const& server, std::string const& common,
                             kafka::ServiceSpec const& spec, std::string const& address)
{
    Database::Words words{server};
    auto const append = [&](std::string const& text) {
        std::istringstream input(text);
        words.insert(words.end(), std::istream_iterator<std::string>(input), {});
    };
    append(common);
    words.insert(words.end(), spec.arguments.begin(), spec.arguments.end());
    append(address);
    return words;
}

// Debian and Red Hat keep each major version in a directory of its own. The newest comes first.
std::vector<std::filesystem::path> postgresql_directories()
{
    constexpr int oldest = 12;
    constexpr int newest = 40;
    std::vector<std::filesystem::path> directories;
    for (int version = newest; version >= oldest; --version) {
        directories.emplace_back(fmt::format("/usr/lib/postgresql/{}/bin", version));
        directories.emplace_back(fmt::format("/usr/pgsql-{}/bin", version));
    }
    return directories;
}

// A killed process loses no written data, so the servers need not flush.
Database postgresql_database(std::string const& name, kafka::ServiceSpec const& spec,
                             std::string const& port)
{
    DatabasePackage const package{name, "postgresql", postgresql_directories()};
    std::filesystem::path const server = canonical(package.find({"postgres"}));
    std::string const common = "-D {files} -p {port} -c shared_buffers=16MB -c wal_level=logical "
                               "-c fsync=off -c jit=off -c dynamic_shared_memory_type=mmap";
    return {
        .server = server_words(server, common, spec,
                               "-c listen_addresses=127.0.0.1 -c unix_socket_directories="),
        .private_server = server_words(server, common, spec, "-c listen_addresses= -k {socket}"),
        .stop_signal = SIGINT,
        .initialize = R"(TZ=UTC "$BIN/initdb" -D "$FILES" -U postgres -A trust -E UTF8 \
            --no-locale --no-sync --wal-segsize=1)",
        .load_schema = R"(run() { "$BIN/psql" -Xq -h "$SOCKET" -p "$PORT" -v ON_ERROR_STOP=1 "$@"; }
            [ "$DB_USER" = postgres ] || run -U postgres -c "CREATE USER \"$DB_USER\" SUPERUSER"
            [ "$DB" = postgres ] || run -U postgres -c "CREATE DATABASE \"$DB\" OWNER \"$DB_USER\""
            PGCLIENTENCODING=UTF8 run -U "$DB_USER" -d "$DB" -f "$SCHEMA")",
        .query = R"sh(exec "$BIN/psql" -Xtq --csv -h 127.0.0.1 -p "$PORT" \
            -U "$DB_USER" -d "$DB" -c "$1")sh",
        .script_variables = {{"BIN", server.parent_path()}},
        .client_variables = {
            {"DATABASE_URL", fmt::format("postgresql://{}@127.0.0.1:{}/{}?sslmode=disable",
                                         spec.user, port, spec.database)},
            {"PGDATABASE", spec.database},
            {"PGHOST", "127.0.0.1"},
            {"PGPORT", port},
            {"PGUSER", spec.user}}};
}

// With commands on stdin, redis-cli reports their errors only in its output.
Database redis_database(std::string const& name, kafka::ServiceSpec const& spec,
                        std::string const& port)
{
    DatabasePackage const package{name, "redis-server", {"/usr/bin"}};
    std::string const server = package.find({"redis-server", "valkey-server"});
    std::string const common = "--dir {files} --appendonly yes --bind 127.0.0.1";
    return {.server = server_words(server, common, spec, "--port {port}"),
            .private_server =
                server_words(server, common, spec, "--port 0 --unixsocket {socket}/s"),
            .stop_signal = SIGTERM,
            .initialize = "",
            .load_schema = R"sh(run() { "$CLIENT" --no-raw -s "$SOCKET/s"; }
                replies=$(sed "1s/^$(printf '\357\273\277')//; /^#/d" "$SCHEMA" | run)
                ! echo "$replies" | grep -E '^(.error.|Invalid argument|Could not connect)')sh",
            .query = R"sh(run() { printf '%s\n' "$QUERY" | "$CLIENT" "$1" -p "$PORT" 2>&1; }
                QUERY=$1
                reply=$(run --no-raw)
                ! printf '%s\n' "$reply" |
                    grep -E '^(.error.|Invalid argument|Could not connect)' &&
                    run --csv)sh",
            .script_variables = {{"CLIENT", package.find({"redis-cli", "valkey-cli"})}},
            .client_variables = {{"REDIS_URL", "redis://127.0.0.1:" + port}}};
}

Database mariadb_database(std::string const& name, kafka::ServiceSpec const& spec,
                          std::string const& port)
{
    DatabasePackage const package{
        name, "mariadb-server", {"/usr/bin", "/usr/sbin", "/usr/libexec"}};
    std::string const sizes = "--innodb-log-file-size=8M --innodb-buffer-pool-size=16M";
    std::string const server = package.find({"mariadbd"});
    std::string const common =
        "--no-defaults --datadir={files} --tmpdir={files} --skip-grant-tables "
        "--skip-name-resolve --innodb-use-native-aio=0 --character-set-server=utf8mb4 " +
        sizes;
    return {.server = server_words(server, common, spec,
                                   "--bind-address=127.0.0.1 --port={port} --socket="),
            .private_server =
                server_words(server, common, spec, "--skip-networking --socket={socket}/s"),
            .stop_signal = SIGTERM,
            .initialize =
                R"("$INSTALL" --no-defaults --datadir="$FILES" --skip-test-db --force )" + sizes,
            .load_schema = R"(run() { "$CLIENT" --no-defaults --default-character-set=utf8mb4 \
                    -S "$SOCKET/s" "$@"; }
                run -e "CREATE DATABASE IF NOT EXISTS \`$DB\`"
                run --database="$DB" <"$SCHEMA")",
            .query = R"(exec "$CLIENT" --no-defaults --default-character-set=utf8mb4 --xml \
                -h 127.0.0.1 -P "$PORT" --user="$DB_USER" --database="$DB" --execute="$1")",
            .script_variables = {{"CLIENT", package.find({"mariadb"})},
                                 {"INSTALL", package.find({"mariadb-install-db"})}},
            .client_variables = {{"DATABASE_URL", fmt::format("mysql://{}@127.0.0.1:{}/{}",
                                                              spec.user, port, spec.database)},
                                 {"MYSQL_HOST", "127.0.0.1"},
                                 {"MYSQL_TCP_PORT", port}}};
}

}  // namespace

Database find_database(std::string const& name, kafka::ServiceSpec const& spec, std::int32_t port)
{
    using Type = kafka::ServiceSpec::Type;
    std::string const number = std::to_string(port);
    Database database = spec.type == Type::postgresql ? postgresql_database(name, spec, number)
                        : spec.type == Type::redis    ? redis_database(name, spec, number)
                                                      : mariadb_database(name, spec, number);
    database.script_variables.insert(
        {{"DB", spec.database}, {"DB_USER", spec.user}, {"PORT", number}});
    return database;
}

void release_shared_memory(std::string const& files)
{
    constexpr int lines_before_segment = 6;
    std::ifstream file(files + "/postmaster.pid");
    pid_t server = 0;
    file >> server;
    std::string line;
    for (int i = 0; i < lines_before_segment; ++i)
        std::getline(file, line);
    std::uint64_t key = 0;
    int segment = 0;
    shmid_ds status{};
    if (file >> key >> segment && ::shmctl(segment, IPC_STAT, &status) == 0 &&
        status.shm_cpid == server)
        ::shmctl(segment, IPC_RMID, nullptr);
}

}  // namespace odradek::cli
