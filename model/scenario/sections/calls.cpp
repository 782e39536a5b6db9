#include "model/scenario/sections/calls.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/text/utf8.h"
#include "model/scenario/shapes.h"
#include "model/scenario/units.h"

namespace odradek::kafka {

namespace {

std::string named_partition_problem(NamedPartition const& named)
{
    if (named.partition < 0)
        return fmt::format("the partition number {} is negative", named.partition);
    return wrong_topic_name(named.topic);
}

std::string call_names_problem(CallDetails const& call)
{
    std::vector<NamedPartition> named = call.partitions;
    if (call.method == CallMethod::send)
        named.push_back({call.topic, call.partition.value_or(0)});
    for (std::string const& topic : call.topics)
        named.push_back({topic, 0});
    for (NamedOffset const& entry : call.offsets)
        named.push_back(entry.at);
    for (NamedPartition const& partition : named)
        if (std::string problem = named_partition_problem(partition); !problem.empty())
            return problem;
    return {};
}

}  // namespace

std::string_view to_string(CallMethod method)
{
    auto names = call_method_names | std::views::split(' ');
    return std::string_view{*std::ranges::next(names.begin(), std::to_underlying(method))};
}

std::string to_string(NamedPartition const& partition)
{
    return fmt::format("{}-{}", partition.topic, partition.partition);
}

std::string call_problem(CallDetails const& call)
{
    if (std::string problem = call_names_problem(call); !problem.empty())
        return problem;
    for (NamedOffset const& entry : call.offsets)
        if (entry.offset < 0)
            return fmt::format("the offset of {} is negative", to_string(entry.at));
    for (CallHeader const& header : call.headers)
        if (utf8_until(header.key) != header.key.size())
            return "the key of a header must be UTF-8";
    if (call.timeout < sim::Duration{})
        return "the timeout is negative";
    if (call.method == CallMethod::position && call.partitions.size() != 1)
        return "position takes exactly one partition";
    if (call.method == CallMethod::send_offsets_to_transaction &&
        call.consumer.empty() == call.group.empty())
        return "the offsets of a transaction need either a consumer or a group ID";
    return {};
}

std::string call_text(CallDetails const& call)
{
    std::vector<std::string> arguments = call.topics;
    if (call.method == CallMethod::send)
        arguments.push_back(call.partition ? to_string(NamedPartition{call.topic, *call.partition})
                                           : call.topic);
    for (NamedPartition const& partition : call.partitions)
        arguments.push_back(to_string(partition));
    for (NamedOffset const& entry : call.offsets)
        arguments.push_back(fmt::format("{} at {}", to_string(entry.at), entry.offset));
    if (call.method == CallMethod::poll)
        arguments.push_back(duration_text(call.timeout));
    if (call.method == CallMethod::seek)
        arguments.push_back(call.to.offset >= 0             ? std::to_string(call.to.offset)
                            : call.to.offset == SeekTo::end ? "end"
                                                            : "beginning");
    return fmt::format("{}({})", to_string(call.method), fmt::join(arguments, ", "));
}

}  // namespace odradek::kafka
