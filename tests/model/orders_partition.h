// The partition that most fixtures use. They share it, so that a test can include several of them.
#pragma once

#include "model/base/protocol/types.h"

namespace odradek::kafka::test {

inline constexpr TopicPartition orders_0{TopicId{1}, 0};

}  // namespace odradek::kafka::test
