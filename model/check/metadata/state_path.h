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
        constexpr std::string_view suffix = "/state";
        std::string const prefix = TopicZNode::parent() + "/";
        if (!path.starts_with(prefix) || !path.ends_with(suffix))
            return;
        path.remove_prefix(prefix.size());
        path.remove_suffix(suffix.size());
        topic = path.substr(0, path.find('/'));
        std::string_view const number = path.substr(path.rfind('/') + 1);
        std::from_chars(number.data(), number.data() + number.size(), partition);
    }
};

}  // namespace odradek::kafka::check
