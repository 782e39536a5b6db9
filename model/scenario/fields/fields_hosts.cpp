// Checks the references between programs, services and callers: ports, aliases, targets and the
// start order.
#include <algorithm>
#include <charconv>
#include <map>
#include <set>

#include <fmt/format.h>

#include "model/base/text/spelling.h"
#include "model/scenario/decoder.h"
#include "model/scenario/fields/program_fields.h"
#include "model/scenario/sections/host_names.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

bool read_host_alias(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto const text = decoder.string(node);
    if (!text)
        return false;
    auto& [host, port] = *static_cast<HostAlias*>(into);
    host = text->substr(0, text->find(':'));
    bool is_valid =
        is_shared_host(host) ||
        (has_only(host, "._-") && host.find_first_not_of("0123456789.") != std::string::npos);
    if (host != *text) {
        char const* const end = text->data() + text->size();
        is_valid &=
            std::from_chars(text->data() + host.size() + 1, end, port.emplace()).ptr == end &&
            port != 0;
    }
    if (is_valid && (port || !is_shared_host(host)))
        return true;
    decoder.error(
        node, fmt::format("invalid alias \"{}\"", *text),
        R"(use a host name with an optional port, as in "db" or "db:5432", or "localhost:PORT")");
    return false;
}

Node write_host_alias(FieldRow const&, void const* from)
{
    auto const& [host, port] = *static_cast<HostAlias const*>(from);
    return text_node(port ? fmt::format("{}:{}", host, *port) : host);
}

class HostChecker {
public:
    HostChecker(Decoder& decoder, Node const& root) : decoder_(decoder), root_(root)
    {
        for (std::int32_t i = 0; i < decoder.scenario().cluster.brokers.count; ++i)
            port_owners_[first_broker_port + i] = broker_owner;
        for (Workload const& workload : decoder.scenario().workloads)
            if (workload.is_program() || workload.is_registry())
                add_host(workload);
    }

    void check_hosts()
    {
        check_aliases(broker_owner, decoder_.scenario().application.broker_aliases, true,
                      node_at("/application/brokerAliases"));
        for (auto const& [name, host] : hosts_) {
            ExternalWorkload const& process = process_of(*host);
            auto const at = [this,
                             pointer = host->source.pointer](char const* field) -> Node const& {
                return node_at(pointer + field);
            };
            check_aliases(name, process.aliases, host->is_registry(), at("/aliases"));
            check_dependencies(*host, at("/dependsOn"));
            if (!process.port && !host->is_registry() &&
                (!process.ready_path.empty() ||
                 std::ranges::any_of(process.aliases, [](HostAlias const& alias) {
                     return alias.port.has_value();
                 })))
                decoder_.error(at(""), R"("readyPath" and an alias with a port need a "port")",
                               "specify the TCP port on which it listens");
            if (std::string const& path = process.ready_path;
                !path.empty() && !(path.starts_with('/') && has_only(path, "/._-~?=&%:,+")))
                decoder_.error(at("/readyPath"),
                               "the path must begin with / and be percent-encoded",
                               R"(for example, "/health")");
            if (process.standbys != 0 && process.standbys >= host->count)
                decoder_.error(at("/standbys"), "every instance would be a standby",
                               R"(make "standbys" smaller than "count")");
        }
    }

    void resolve_targets(Workload const& caller, HttpSpec& http)
    {
        if (http.target.empty() && !http.steps.empty())
            http.target = http.steps.back().target;
        if (http.target.empty() && programs_.size() == 1)
            http.target = programs_.front();
        check_target(caller, http.target);
        for (auto const* const steps : {&http.setup, &http.steps})
            for (HttpStep const& step : *steps)
                if (!step.target.empty() && step.target != http.target)
                    check_target(caller, step.target);
    }

private:
    static constexpr char const* broker_owner = "a broker";

    static ExternalWorkload const& process_of(Workload const& host)
    {
        return std::get<ExternalWorkload>(host.is);
    }

    Node const& node_at(std::string const& pointer) const
    {
        Node const* const node = value_at(root_, pointer);
        return node == nullptr ? root_ : *node;
    }

    void add_host(Workload const& host)
    {
        hosts_[host.name] = &host;
        name_owners_[host.name] = host.name;
        ExternalWorkload const& process = process_of(host);
        if (!process.port)
            return;
        // A database cannot be the target of HTTP calls. Redis would execute their body as
        // commands, although an HTTP workload does not need --allow-programs.
        if (!process.service || process.service->type == ServiceSpec::Type::command)
            callable_.push_back(host.name);
        if (!process.service)
            programs_.push_back(host.name);
        for (std::int32_t port = *process.port; port < *process.port + host.count; ++port) {
            auto const [owner, is_new] = port_owners_.try_emplace(port, host.name);
            // Two programs may use the same port: like containers, each has its own address.
            bool const is_shared =
                !process.service && std::ranges::count(programs_, owner->second) != 0;
            if (port > UINT16_MAX || !(is_new || is_shared))
                return decoder_.error(
                    node_at(host.source.pointer),
                    fmt::format("{} needs port {}, which {}", host.name, port,
                                is_new ? "does not exist" : "belongs to " + owner->second),
                    "choose another \"port\"; instance n of a program gets port + n");
        }
    }

    // `is_built_in` is true for the brokers and the schema registry. All their aliases resolve to
    // the shared host, so they may have host names in common, but their ports must be unique.
    void check_aliases(std::string const& owner, std::vector<HostAlias> const& aliases,
                       bool is_built_in, Node const& at)
    {
        for (auto const& [host, port] : aliases) {
            if (!is_shared_host(host)) {
                std::string const& other = name_owners_.try_emplace(host, owner).first->second;
                bool const is_other_built_in =
                    other == broker_owner || hosts_.at(other)->is_registry();
                if (other != owner && !(is_built_in && is_other_built_in))
                    decoder_.error(at, fmt::format("the host name {} belongs to {}", host, other),
                                   "choose another alias");
            }
            if (!port || !(is_built_in || is_shared_host(host)))
                continue;
            // A program's alias may take a port that another program has on its own address.
            std::string const& other = port_owners_.try_emplace(*port, owner).first->second;
            std::string const& first = alias_port_owners_.try_emplace(*port, owner).first->second;
            if (first != owner ||
                (other != owner && (is_built_in || std::ranges::count(programs_, other) == 0)))
                decoder_.error(
                    at, fmt::format("port {} belongs to {}", *port, first != owner ? first : other),
                    "choose another port");
        }
    }

    void collect_dependencies(Workload const& host, std::set<std::string>& found) const
    {
        for (std::string const& name : process_of(host).dependencies)
            if (hosts_.contains(name) && found.insert(name).second)
                collect_dependencies(*hosts_.at(name), found);
    }

    void check_dependencies(Workload const& host, Node const& at)
    {
        for (std::string const& name : process_of(host).dependencies)
            if (!hosts_.contains(name))
                decoder_.error(at, fmt::format("unknown program or service \"{}\"", name),
                               "declare it, or remove it; the brokers always start first");
            else if (host.service() != nullptr && hosts_.at(name)->service() == nullptr)
                decoder_.error(at, fmt::format("a service cannot wait for the program {}", name),
                               "all services start first; declare both as programs");
        std::set<std::string> all;
        collect_dependencies(host, all);
        if (all.contains(host.name))
            decoder_.error(at, fmt::format("{} would wait for itself", host.name),
                           R"(remove one entry of "dependsOn" from the cycle)");
    }

    void check_target(Workload const& caller, std::string const& target)
    {
        if (std::ranges::count(callable_, target) != 0)
            return;
        decoder_.error(
            node_at(caller.source.pointer),
            target.empty()
                ? fmt::format("{} needs a \"target\" with a port", caller.name)
                : fmt::format(
                      "the target \"{}\" is no program with a port, or service with a command",
                      target),
            programs_.empty()
                ? R"(declare the program, as in "app": { "type": "program", "port": 8080 })"
                : listed(callable_.size() == 1 ? "the only possible target" : "possible targets",
                         callable_));
    }

    Decoder& decoder_;
    Node const& root_;
    std::map<std::string, Workload const*> hosts_;
    std::map<std::string, std::string> name_owners_;
    std::map<std::int32_t, std::string> port_owners_;
    std::map<std::int32_t, std::string> alias_port_owners_;
    std::vector<std::string_view> callable_;
    std::vector<std::string_view> programs_;  // Those with a port.
};

}  // namespace

namespace types {
FieldType const host_alias{read_host_alias, write_host_alias,
                           R"({"type": "string", "pattern": "^[A-Za-z0-9._-]+(:[0-9]+)?$"})"};
}  // namespace types

void Decoder::check_services()
{
    HostChecker checker(*this, root_);
    checker.check_hosts();
    for (Workload& workload : scenario_.workloads)
        if (workload.http() != nullptr)
            checker.resolve_targets(workload, *std::get<ExternalWorkload>(workload.is).http);
}

}  // namespace odradek::kafka
