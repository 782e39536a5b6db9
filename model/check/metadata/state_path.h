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
        constexpr std::string_view last = "/state";
        std::string const first = TopicZNode::parent() + "/";
        if (!path.starts_with(first) || !path.ends_with(last))
            return;
        path.remove_prefix(first.size());
        path.remove_suffix(last.size());
        topic = path.substr(0, path.find('/'));
        std::string_view const number = path.substr(path.rfind('/') + 1);
        std::from_chars(number.data(), number.data() + number.size(), partition);
    }
};

}  // namespace odradek::kafka::check
