// The parameters of a `call` step: one call of a scripted client's application.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/scenario/terms.h"

namespace odradek::kafka {

enum class CallMethod : std::uint8_t {
    // -- Of both kinds of client.
    open,
    close,
    // -- Of a producer.
    send,
    flush,
    init_transactions,
    begin_transaction,
    send_offsets_to_transaction,
    commit_transaction,
    abort_transaction,
    // -- Of a consumer.
    subscribe,
    unsubscribe,
    assign,
    poll,
    commit_sync,
    commit_async,
    seek,
    pause,
    resume,
    position,
    committed,
    end_listener,
};
// As in the file, in the order of CallMethod.
inline constexpr std::string_view call_method_names =
    "open close send flush init-transactions begin-transaction send-offsets-to-transaction "
    "commit-transaction abort-transaction subscribe unsubscribe assign poll commit-sync "
    "commit-async seek pause resume position committed end-listener";

std::string_view to_string(CallMethod method);
constexpr bool is_producer_method(CallMethod method) { return method < CallMethod::subscribe; }
constexpr bool is_consumer_method(CallMethod method)
{
    return method < CallMethod::send || method >= CallMethod::subscribe;
}

struct NamedPartition {
    std::string topic;
    std::int32_t partition{0};

    auto operator<=>(NamedPartition const&) const = default;
};
std::string to_string(NamedPartition const& partition);  // "orders-0"

struct NamedOffset {
    NamedPartition at;
    std::int64_t offset{0};

    bool operator==(NamedOffset const&) const = default;
};

struct CallHeader {
    std::string key;
    std::optional<std::string> value;

    bool operator==(CallHeader const&) const = default;
};

struct CallDetails {
    CallMethod method{CallMethod::open};
    // -- send. Keys and values are bytes, or null.
    std::string topic{};
    std::optional<std::int32_t> partition{};
    std::optional<std::string> key{};
    std::optional<std::string> value{};
    std::vector<CallHeader> headers{};
    // -- subscribe
    std::vector<std::string> topics{};
    bool has_listener{false};
    // -- assign, seek, pause, resume, position and committed
    std::vector<NamedPartition> partitions{};
    SeekTo to{};
    // -- poll
    sim::Duration timeout{};
    // -- Commits. Without `has_offsets`, a consumer commits its positions.
    std::vector<NamedOffset> offsets{};
    bool has_offsets{false};
    // -- send_offsets_to_transaction: the current membership of a scripted consumer, or these
    // values.
    std::string consumer{};
    std::string group{};
    std::int32_t generation{-1};
    std::string member_id{};
    std::string instance_id{};
    // -- end_listener
    bool throws{false};
    // -- Any method
    bool is_in_listener{false};
    std::string error{};  // The exception with which the call must end.

    bool operator==(CallDetails const&) const = default;
};

// Why no client could make this call, whatever its state; empty if it is valid.
std::string call_problem(CallDetails const& call);
// For the trace: "send(orders)", "commit-sync(orders-0 at 5)". It omits keys and values.
std::string call_text(CallDetails const& call);

// Parses the `with` of a call step. Returns nothing, and sets `problem`, if it is invalid.
std::optional<CallDetails> read_call(std::string_view json, std::string& problem);

}  // namespace odradek::kafka
