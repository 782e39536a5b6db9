#include "tools/real/relay/relays.h"

#include <algorithm>
#include <condition_variable>
#include <csignal>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <thread>
#include <utility>

#include <sys/resource.h>

#include "tools/real/relay/relay_caller.h"
#include "tools/real/relay/relay_connection.h"
#include "tools/real/relay/relay_path.h"
#include "tools/real/relay/relay_socket.h"
#include "tools/real/relay/relay_watch.h"

namespace odradek::cli {

namespace {

constexpr std::size_t read_at_once = 256 * 1024;

// Each connection takes two files. Children get the higher limit, too; JVMs take it anyway.
void allow_many_files()
{
    rlimit files{};
    if (getrlimit(RLIMIT_NOFILE, &files) == 0) {
        files.rlim_cur = files.rlim_max;
        setrlimit(RLIMIT_NOFILE, &files);
    }
}

}  // namespace

struct Relays::Running {
    struct Door {
        std::string server;
        std::uint16_t behind{0};
        RelaySocket socket;
        std::string caller{};  // Empty: anybody.
    };
    struct Connection {
        RelayConnection is;
        std::string caller{};  // Known by its door.
        sim::Instant alarm{sim::Instant::never()};
    };

    Running();
    ~Running();

    // Does it in the thread that moves messages, and returns when it is done.
    void order(std::function<void()> what);

    // -- Only in that thread
    void run();
    void let_in(Door const& door);
    void ready(RelayWatch::Ready const& event, sim::Instant now);
    void ask_who_calls(Connection& from, sim::Instant now);
    void looked_at(std::uint64_t name);
    void look_at_all();
    void ring_alarms(sim::Instant now);
    RelayPath& path(std::string const& from, std::string const& to);

    RelayWatch watch;
    std::map<std::uint64_t, Door> doors;  // By their names in `watch`, and so are connections.
    std::map<std::uint64_t, Connection> connections;
    std::set<std::pair<sim::Instant, std::uint64_t>> alarms;
    std::map<std::pair<std::string, std::string>, RelayPath> paths;
    std::map<std::int32_t, std::string> servers;  // By node.id.
    std::set<std::string> dead;
    std::map<std::string, QuotaClientIds> client_ids;
    sim::Chance chance{0};
    std::vector<char> room = std::vector<char>(read_at_once);
    std::uint64_t next_name{0};

    std::mutex mutex;
    std::condition_variable done;
    std::vector<std::function<void()>> orders;
    std::uint64_t orders_given{0};
    std::uint64_t orders_done{0};
    bool is_over{false};
    std::thread thread;
};

Relays::Running::Running()
{
    allow_many_files();
    // Signals are for the main thread.
    sigset_t all;
    sigset_t before;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    thread = std::thread([this] { run(); });
    pthread_sigmask(SIG_SETMASK, &before, nullptr);
}

Relays::Running::~Running()
{
    order([this] { is_over = true; });
    thread.join();
}

void Relays::Running::order(std::function<void()> what)
{
    std::unique_lock lock{mutex};
    orders.push_back(std::move(what));
    std::uint64_t const number = ++orders_given;
    watch.wake();
    done.wait(lock, [&] { return orders_done >= number; });
}

void Relays::Running::run()
{
    while (!is_over) {
        sim::Instant const until = alarms.empty() ? sim::Instant::never() : alarms.begin()->first;
        std::vector<RelayWatch::Ready> const& events = watch.wait(until);
        {
            std::lock_guard const lock{mutex};
            for (std::function<void()> const& each : orders)
                each();
            orders_done += orders.size();
            if (!orders.empty())
                done.notify_all();
            orders.clear();
        }
        sim::Instant const now = RelayWatch::now();
        for (RelayWatch::Ready const& event : events)
            ready(event, now);
        ring_alarms(now);
    }
}

void Relays::Running::let_in(Door const& door)
{
    for (RelaySocket caller = door.socket.accept(); caller.is_open();
         caller = door.socket.accept()) {
        if (dead.contains(door.server)) {
            caller.reset();
            continue;
        }
        std::uint64_t const name = next_name;
        next_name += 2;
        connections.try_emplace(
            name,
            Connection{{watch, name, std::move(caller), door.server, door.behind}, door.caller});
    }
}

void Relays::Running::ready(RelayWatch::Ready const& event, sim::Instant now)
{
    if (auto const door = doors.find(event.name); door != doors.end()) {
        let_in(door->second);
        return;
    }
    using End = RelayConnection::End;
    End const end = event.name % 2 == 0 ? End::caller : End::server;
    std::uint64_t const name = event.name - event.name % 2;
    auto const found = connections.find(name);
    if (found == connections.end())
        return;
    RelayConnection& connection = found->second.is;
    if (event.to_write)
        connection.writable(end, now);
    else
        connection.read(end, room, now);
    if (!connection.has_caller())
        ask_who_calls(found->second, now);
    looked_at(name);
}

void Relays::Running::ask_who_calls(Connection& from, sim::Instant now)
{
    RelayConnection& connection = from.is;
    std::optional<std::string> const client_id = client_id_of(connection.first_words());
    if (!client_id || connection.is_over())
        return;
    std::string caller = from.caller.empty() ? *client_id : from.caller;
    if (std::optional<std::int32_t> const node = calling_server(caller);
        node && from.caller.empty())
        if (auto const server = servers.find(*node); server != servers.end())
            caller = server->second;
    if (dead.contains(caller) || dead.contains(connection.server())) {
        connection.reset();
        return;
    }
    if (auto const ids = client_ids.find(caller); ids != client_ids.end())
        connection.rewrite_client_id(ids->second);
    RelayPath& to_server = path(caller, connection.server());
    RelayPath& to_caller = path(connection.server(), caller);
    connection.calls(std::move(caller), to_server, to_caller, chance, now);
}

void Relays::Running::looked_at(std::uint64_t name)
{
    auto const found = connections.find(name);
    if (found->second.is.is_over()) {
        alarms.erase({found->second.alarm, name});
        connections.erase(found);
        return;
    }
    sim::Instant const next = found->second.is.next();
    if (next == found->second.alarm)
        return;
    alarms.erase({std::exchange(found->second.alarm, next), name});
    if (next != sim::Instant::never())
        alarms.insert({next, name});
}

void Relays::Running::ring_alarms(sim::Instant now)
{
    while (!alarms.empty() && alarms.begin()->first <= now) {
        std::uint64_t const name = alarms.begin()->second;
        alarms.erase(alarms.begin());
        Connection& connection = connections.at(name);
        connection.alarm = sim::Instant::never();
        connection.is.look(now);
        looked_at(name);
    }
}

void Relays::Running::look_at_all()
{
    sim::Instant const now = RelayWatch::now();
    std::vector<std::uint64_t> names;
    for (auto& [name, connection] : connections) {
        connection.is.look(now);
        names.push_back(name);
    }
    for (std::uint64_t const name : names)
        looked_at(name);
}

RelayPath& Relays::Running::path(std::string const& from, std::string const& to)
{
    return paths.try_emplace({from, to}, paths.size()).first->second;
}

Relays::Relays() : running_(std::make_unique<Running>()) {}
Relays::~Relays() = default;

std::uint16_t Relays::open(std::string const& server, std::int32_t node, std::uint16_t behind)
{
    running_->order([&] { running_->servers[node] = server; });
    return open_for({}, server, behind);
}

std::uint16_t Relays::open_for(std::string const& caller, std::string const& server,
                               std::uint16_t behind)
{
    RelaySocket socket = RelaySocket::listening();
    std::uint16_t const port = socket.port();
    running_->order([&] {
        Running& is = *running_;
        std::uint64_t const name = std::exchange(is.next_name, is.next_name + 2);
        is.watch.add(socket, name);
        is.doors.try_emplace(name, Running::Door{server, behind, std::move(socket), caller});
    });
    return port;
}

void Relays::set(std::map<std::pair<std::string, std::string>, Way> const& pairs)
{
    running_->order([&] {
        for (auto const& [pair, way] : pairs)
            running_->path(pair.first, pair.second).set(way);
        running_->look_at_all();
    });
}

void Relays::rewrite_client_ids(std::map<std::string, QuotaClientIds> const& ids)
{
    running_->order([&] { running_->client_ids = ids; });
}

void Relays::hang_up(std::string const& process)
{
    running_->order([&] {
        running_->dead.insert(process);
        sim::Instant const now = RelayWatch::now();
        for (auto& [name, connection] : running_->connections)
            connection.is.lose(process, now);
        running_->look_at_all();
    });
}

void Relays::let_back(std::string const& process)
{
    running_->order([&] { running_->dead.erase(process); });
}

}  // namespace odradek::cli
