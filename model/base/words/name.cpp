#include "model/base/words/name.h"

#include <fmt/format.h>

#include "model/base/words/listed.h"

namespace odradek::kafka::words {

std::string name(BrokerId id, sim::Who const& node_names)
{
    return id == no_broker ? "no server" : node_names.member(id.value);
}
std::string name(sim::NodeId node, sim::Who const& node_names) { return node_names.process(node); }

std::string names(std::vector<BrokerId> const& ids, sim::Who const& node_names,
                  std::string_view last)
{
    std::vector<std::string> list;
    for (BrokerId const id : ids)
        list.push_back(name(id, node_names));
    return listed(list, list.size(), last);
}

std::string ids(std::vector<BrokerId> const& list)
{
    std::string text = "[";
    for (BrokerId const id : list)
        text += fmt::format("{}{}", text.size() > 1 ? ", " : "", id.value);
    return text + "]";
}

std::string_view client_of(std::string_view member)
{
    constexpr std::size_t uuid_length = 36;
    return member.size() > uuid_length + 1 && member[member.size() - uuid_length - 1] == '-'
               ? member.substr(0, member.size() - uuid_length - 1)
               : member;
}

std::string brief(sim::Duration duration)
{
    constexpr std::size_t kept = 3;
    std::string text = to_string(duration);
    std::size_t const point = text.find('.');
    if (point == std::string::npos)
        return text;
    std::size_t const end = text.find(' ', point);
    std::size_t const digits = end - point - 1;
    if (digits > (text.ends_with(" s") ? 2 * kept : kept))
        text.erase(point + 1 + kept, digits - kept);
    return text;
}

}  // namespace odradek::kafka::words
