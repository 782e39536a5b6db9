#include "tools/programs/starter/store_writers.h"

#include <algorithm>

#include "model/base/config/values.h"
#include "tools/import/input/pattern.h"
#include "tools/programs/starter/probe.h"

namespace odradek::cli {

// The table's name in lower case, without its database, schema and quotes.
static std::string plain_table_name(std::string_view name)
{
    std::string plain = kafka::lower(name.substr(name.find_last_of("/.") + 1));
    std::erase_if(plain, [](char c) { return c == '"' || c == '`'; });
    return plain;
}

StoreWriters::Server& StoreWriters::use(std::string const& program, std::string const& service,
                                        sim::Instant time)
{
    // Our choice: less than the probe's interval of 500 ms between two calls.
    constexpr sim::Duration before_next_call{300'000'000};
    Server& server = servers_[service];
    server.clients.emplace(program, is_published_);
    if (is_published_)
        server.later_clients.insert(program);
    if (last_responses_.contains(program) && time < last_responses_[program] + before_next_call)
        server.background_clients.insert(program);
    return server;
}

void StoreWriters::on_produce(std::string const& program, std::set<std::string> const& topics,
                              sim::Instant time)
{
    for (std::string const& topic : topics)
        use(program, "", time).stores[topic].inserters.emplace(program, is_published_);
    is_published_ = true;
}

// Finds the written table in SQL, or in the first element of a MongoDB command.
void StoreWriters::on_statement(std::string const& program, std::string const& service,
                                std::string_view bytes, sim::Instant time)
{
    static importer::Pattern const write(
        R"((?is)(?:\sinto\s+|\x02insert\x00....)([\w."`-]+))"
        R"(|(?:update\s+|\x02(?:update|findAndModify)\x00....)([\w."`-]+))");
    // Connection pools test and close their idle connections.
    static importer::Pattern const idle(
        R"((?is).{0,8}|.{5}(?:SELECT\s1;?|--\sping)\x00?|\*1\r\n\$4\r\nPING\r\n)"
        R"(|.{25,43}\x10(?:hello|ismaster)\x00.*)");
    if (idle.matches(bytes))
        return;
    Server& server = use(program, service, time);
    (is_published_ ? later_statements_ : earlier_statements_) += bytes;
    while (auto const found = write.consume(bytes)) {
        bool const is_update = (*found)[1].empty();
        Store& table = server.stores[plain_table_name((*found)[is_update ? 2 : 1])];
        (is_update ? table.updaters : table.inserters).emplace(program, is_published_);
    }
}

void StoreWriters::find_cleanups(std::string const& service, std::string_view bytes)
{
    static importer::Pattern const cleanup(
        R"((?is)delete\s+(?:\w+\s+)?from\s+([\w."`-]+)[^;\x00]*<[^>])"
        R"(|\x02delete\x00....([\w.-]+).*\$lt)");
    if (auto const found = cleanup.find(bytes))
        servers_[service].cleaned_tables.insert(
            plain_table_name((*found)[(*found)[1].empty() ? 2 : 1]));
}

void StoreWriters::on_response(std::string const& program, sim::Instant time)
{
    last_responses_[program] = time;
}

// If no statement names the store, all clients count as its writers: any of them may have used a
// procedure, or a statement that it prepared at its start.
StoreWriters::Store StoreWriters::writers_of(ProbedStore const& store) const
{
    if (!servers_.contains(store.service))
        return {};
    Server const& server = servers_.at(store.service);
    auto const found =
        server.stores.find(store.service.empty() ? store.name : plain_table_name(store.name));
    return found != server.stores.end() ? found->second : Store{server.clients, {}};
}

// True if the program writes as a result of consuming. Order alone does not show this: a program
// that handles a call may publish a record and then write, before it responds.
bool StoreWriters::writes_as_consumer(Writers const& writers, std::string const& service,
                                      std::string const& program) const
{
    return writers.contains(program) && writers.at(program) &&
           (!last_responses_.contains(program) ||
            servers_.at(service).background_clients.contains(program));
}

bool StoreWriters::is_filled_by(ProbedStore const& store, std::string const& consumer) const
{
    Store const all = writers_of(store);
    Writers const& creators = all.inserters.empty() ? all.updaters : all.inserters;  // An upsert.
    return creators.size() == 1 && writes_as_consumer(creators, store.service, consumer);
}

bool StoreWriters::is_updated_by(ProbedStore const& table, std::string const& consumer) const
{
    Writers const updaters = writers_of(table).updaters;
    return updaters.size() == 1 && writes_as_consumer(updaters, table.service, consumer);
}

bool StoreWriters::writes_tables(std::string const& consumer) const
{
    for (auto const& [service, server] : servers_)
        for (auto const& [name, store] : server.stores)
            if (!service.empty() && (writes_as_consumer(store.inserters, service, consumer) ||
                                     writes_as_consumer(store.updaters, service, consumer)))
                return true;
    return false;
}

bool StoreWriters::may_change(ProbedStore const& table, std::string const& consumer) const
{
    Store const all = writers_of(table);
    return !writes_tables(consumer) || all.inserters.contains(consumer) ||
           all.updaters.contains(consumer);
}

// For a program that also receives the calls, only the writes before its first record are known to
// belong to a call.
bool StoreWriters::uses_servers(std::string const& consumer) const
{
    auto const is_later = [&](Writers const& all) {
        return all.contains(consumer) && all.at(consumer);
    };
    auto const is_written_later = [&](auto const& store) {
        return is_later(store.second.inserters) || is_later(store.second.updaters);
    };
    for (auto const& [service, server] : servers_)
        if (!service.empty() && server.later_clients.contains(consumer) &&
            (!is_receiver(consumer) || server.background_clients.contains(consumer) ||
             is_later(server.clients) || server.stores.empty() ||
             std::ranges::any_of(server.stores, is_written_later)))
            return true;
    return false;
}

bool StoreWriters::is_assigned(std::string const& column) const
{
    static importer::Pattern const assignment(R"((?i)\sset\s+["`]?(\w+)["`]? =)");
    for (std::string_view rest = later_statements_; auto const found = assignment.consume(rest);)
        if ((*found)[1] == column)
            return true;
    return false;
}

bool StoreWriters::is_cleaned_up(ProbedStore const& table) const
{
    return servers_.contains(table.service) &&
           servers_.at(table.service).cleaned_tables.contains(plain_table_name(table.name));
}

bool StoreWriters::is_trimmed(std::string const& key) const
{
    static importer::Pattern const removal(
        R"((?i)\n(?:LTRIM|B?[LRSZ]POP\w*|[LSZ]REM\w*|HDEL)\r\n\$\d+\r\n([^\r]*))");
    for (std::string_view rest = later_statements_; auto const found = removal.consume(rest);)
        if ((*found)[1] == key)
            return true;
    return false;
}

bool StoreWriters::is_later_value(std::string const& value) const
{
    return earlier_statements_.find(value) == std::string::npos &&
           later_statements_.find(value) != std::string::npos;
}

}  // namespace odradek::cli
