// The APIs that simulated workloads send, and that a request fault can therefore select.
#pragma once

#include <array>
#include <string_view>

namespace odradek::kafka {

inline constexpr auto simulated_apis = std::to_array<std::string_view>({"Produce",
                                                                        "InitProducerId",
                                                                        "AddPartitionsToTxn",
                                                                        "AddOffsetsToTxn",
                                                                        "TxnOffsetCommit",
                                                                        "EndTxn",
                                                                        "Fetch",
                                                                        "ListOffsets",
                                                                        "OffsetForLeaderEpoch",
                                                                        "Metadata",
                                                                        "FindCoordinator",
                                                                        "JoinGroup",
                                                                        "SyncGroup",
                                                                        "Heartbeat",
                                                                        "LeaveGroup",
                                                                        "ConsumerGroupHeartbeat",
                                                                        "OffsetCommit",
                                                                        "OffsetFetch",
                                                                        "ShareGroupHeartbeat",
                                                                        "ShareFetch",
                                                                        "ShareAcknowledge"});

}  // namespace odradek::kafka
