#include "tools/kafka/described_quotas.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/trace/one_line.h"

namespace odradek::cli {

std::string java_double(std::string_view decimal)
{
    std::size_t const mark = std::min(decimal.find_first_of("eE"), decimal.size());
    std::string digits;
    long point = 0;  // Where it stands, counted from the first digit.
    bool is_behind = false;
    for (char const c : decimal.substr(0, mark)) {
        is_behind = is_behind || c == '.';
        if (c < '0' || c > '9' || (digits.empty() && c == '0')) {
            point -= digits.empty() && is_behind && c == '0' ? 1 : 0;
            continue;
        }
        digits += c;
        point += is_behind ? 0 : 1;
    }
    if (mark != decimal.size())
        point += std::stol(std::string(decimal.substr(mark + 1)));
    while (digits.ends_with('0'))
        digits.pop_back();
    if (digits.empty())
        return "0.0";
    auto const length = static_cast<long>(digits.size());
    auto const or_zero = [](std::string const& text) { return text.empty() ? "0" : text; };
    if (point > 7 || point < -2)
        return fmt::format("{}.{}E{}", digits.front(), or_zero(digits.substr(1)), point - 1);
    if (point <= 0)
        return "0." + std::string(static_cast<std::size_t>(-point), '0') + digits;
    if (point >= length)
        return digits + std::string(static_cast<std::size_t>(point - length), '0') + ".0";
    auto const place = static_cast<std::size_t>(point);
    return digits.substr(0, place) + "." + digits.substr(place);
}

std::vector<DescribedQuotas> describe_quotas(ClusterView const& cluster, WantedQuotas const& wanted)
{
    auto const is_asked = [](bool kind, std::string const& name, std::string const& has) {
        return kind != has.empty() && (name.empty() || name == has);
    };
    std::vector<DescribedQuotas> all;
    for (std::string const& resource : cluster.image().configured_quotas()) {
        DescribedQuotas one{kafka::quota_entity_of(resource), {}};
        if (!is_asked(wanted.users, wanted.user, one.entity.user) ||
            !is_asked(wanted.clients, wanted.client, one.entity.client_id))
            continue;
        for (auto const& [key, value] : cluster.image().configs(resource))
            one.values.emplace_back(key, java_double(value));
        all.push_back(std::move(one));
    }
    return all;
}

std::string quota_line(DescribedQuotas const& quotas)
{
    std::string who;
    auto const add = [&](std::string_view type, std::string const& name) {
        if (!name.empty())
            who += (who.empty() ? "" : ", ") + (name == kafka::default_quota_entity
                                                    ? fmt::format("the default {}", type)
                                                    : fmt::format("{} '{}'", type, name));
    };
    add("user-principal", quotas.entity.user);
    add("client-id", quotas.entity.client_id);
    std::string values;
    for (auto const& [key, value] : quotas.values)
        values += fmt::format("{}{}={}", values.empty() ? "" : ", ", key, value);
    return fmt::format("Quota configs for {} are {}\n", sim::one_line(who), values);
}

}  // namespace odradek::cli
