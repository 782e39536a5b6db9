// A kind of request that a program sends to Kafka, a database or a service.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/trace/digest.h"

namespace odradek::kafka::serving {

inline constexpr char const* kafka_server_name = "Kafka";

struct ProgramOperation {
    // Decides which faults apply. An operation that occurs with several kinds counts as the first.
    enum class Kind : std::uint8_t {
        produce,
        unacknowledged_produce,  // acks=0
        commit,                  // Of offsets or of a Kafka transaction.
        write,
        call,
        read,
        uncommitted_write,  // It takes effect with its transaction's COMMIT, which is a write.
        // These two stand for all requests to one server.
        service_connection,
        kafka_connection,
    };

    static constexpr bool is_for_kafka(Kind tested)
    {
        return tested == Kind::produce || tested == Kind::unacknowledged_produce ||
               tested == Kind::commit || tested == Kind::kafka_connection;
    }

    // In a transaction of Kafka.
    enum class TransactionRole : std::uint8_t { none, member, commit, abort };

    // The rows that a statement has changed, as its response says.
    enum class Rows : std::uint8_t { unknown, some, none };

    std::string name;
    Kind kind{};
    bool is_http{false};
    // The request without its values: the words of a statement, or of a key. Can be empty.
    std::string form{};
    std::vector<std::uint64_t> contents{0};  // A hash of the request, or of each of its records.
    TransactionRole role{};
    std::string server{kafka_server_name};
    std::uint64_t sql_transaction{0};  // Its number on the connection, for a write or its COMMIT.
    std::size_t message{0};            // Its index among the messages that arrived together.
    bool can_get_error{false};         // The gateway knows an error response in its protocol.
    Rows rows{};

    bool is_group_commit() const { return kind == Kind::commit && role == TransactionRole::none; }
    static constexpr bool is_connection(Kind tested)
    {
        return tested == Kind::service_connection || tested == Kind::kafka_connection;
    }
    bool is_connection() const { return is_connection(kind); }

    bool is_sql_commit() const { return sql_transaction != 0 && kind == Kind::write; }
};

// A request can have several, such as one for each topic.
using ProgramOperations = std::vector<ProgramOperation>;

// The operation changes something outside its program.
constexpr bool has_effect(ProgramOperation::Kind kind)
{
    using enum ProgramOperation::Kind;
    return kind == produce || kind == unacknowledged_produce || kind == write || kind == call ||
           kind == uncommitted_write;
}

inline std::uint64_t content_hash(std::string_view bytes)
{
    sim::Digest digest;
    digest.add(bytes);
    return digest.low();
}

inline constexpr char const* kafka_connection_name = "Kafka connection";

inline std::string produce_operation_name(std::string const& topic) { return "produce " + topic; }

}  // namespace odradek::kafka::serving
