// Parses the path of a partition's state znode: "/brokers/topics/orders/partitions/0/state".
#pragma once

#include <charconv>
#include <cstdint>
#include <string>
#include <string_view>

#include "model/kafka/metadata/zk_data.h"

namespace odradek::kafka::check {

struct StatePath {
    std::string_view topic;
    std::int32_t partition{-1};  // -1 for any other path.

    explicit StatePath(std::string_view path)
    {
        std::string const prefix = TopicZNode::parent() + "/";
        if (!path.starts_with(prefix))
            return;
        std::string_view const below = path.substr(prefix.size());
        std::string_view const name = below.substr(0, below.find('/'));
        std::string_view rest = below.substr(name.size());
        constexpr std::string_view partitions = "/partitions/";
        if (!rest.starts_with(partitions))
            return;
        rest.remove_prefix(partitions.size());
        std::int32_t number = -1;
        auto const parsed = std::from_chars(rest.data(), rest.data() + rest.size(), number);
        if (std::string_view(parsed.ptr, rest.data() + rest.size()) != "/state")
            return;
        topic = name;
        partition = number;
    }
};

}  // namespace odradek::kafka::check
