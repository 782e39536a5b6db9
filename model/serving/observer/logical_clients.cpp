#include "model/serving/observer/logical_clients.h"

#include <fmt/format.h>

namespace odradek::kafka::serving {

// Further clients, and those without an ID, are reported under the name of their endpoint.
constexpr std::size_t max_named_clients = 1000;

// The name needs no escaping in a terminal, JSON, EDN or HTML. Long IDs usually differ at the end.
static std::string unused_client_name(std::string const& client_id, std::uint32_t endpoint,
                                      Names const& names)
{
    constexpr std::size_t max_length = 64;
    constexpr std::size_t kept = 30;
    std::string name =
        client_id.size() <= max_length
            ? client_id
            : client_id.substr(0, kept) + "..." + client_id.substr(client_id.size() - kept);
    for (char& c : name) {
        bool const is_letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
        if (!is_letter && (c < '0' || c > '9') && c != '.' && c != '-')
            c = '_';
    }
    if (names.has_client(name))
        name += "@" + names.client(endpoint);
    return names.has_client(name) ? fmt::format("{}~{}", name, names.client_count()) : name;
}

LogicalClient& LogicalClients::sender(ObserverContext const& context)
{
    std::uint32_t const endpoint = context.origin.client;
    std::pair const key{endpoint, context.origin.client_id};
    if (auto const known = named_.find(key); known != named_.end())
        return known->second;
    if (key.second.empty() || named_.size() == max_named_clients)
        return others_.try_emplace(endpoint, LogicalClient{endpoint}).first->second;
    return named_[key] = {context.names.add_external_client(
               unused_client_name(key.second, endpoint, context.names), endpoint)};
}

}  // namespace odradek::kafka::serving
