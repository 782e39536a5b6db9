// Finds batches that were written without an acknowledgement, and then written again as new
// records. An application may send equal records on purpose, so this is a notice and not a
// violation.
#pragma once

#include <cstdint>
#include <map>
#include <tuple>

#include "model/base/process/names.h"
#include "model/serving/observer/findings.h"

namespace odradek::kafka::serving {

class ResendDetector {
public:
    // The partition, the client and ClientBatch::contents_hash.
    using Contents = std::tuple<TopicPartition, std::uint32_t, std::uint64_t>;

    void on_appended(Contents const& contents, Offset offset);
    void on_acknowledged(Contents const& contents, Offset offset);
    void on_elected(TopicPartition partition, Offset log_end);
    void finish(Names const& names, Findings& findings) const;

private:
    // The offset of each unacknowledged batch, and of its acknowledged copy if there is one.
    std::map<std::pair<Contents, Offset>, Offset> unacknowledged_;
};

}  // namespace odradek::kafka::serving
