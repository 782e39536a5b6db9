// Finds the operations in the bytes of one connection from a program to a service or program. It
// reads only enough of each protocol to name a request.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "model/scenario/sections/services.h"
#include "model/serving/error_paths/sql_session.h"

namespace odradek::kafka::serving {

// Of the latest request, as far as a part of its response shows.
struct RequestOutcome {
    bool has_failed{false};
    std::uint64_t rows{
        0};  // Only PostgreSQL: those of the statement, or of a committed transaction.
};

class ServiceRequestReader {
public:
    ServiceRequestReader(std::string server, ServiceSpec::Type type);

    // Those that these bytes complete, and then the one for the connection.
    ProgramOperations on_request(std::string_view bytes);
    RequestOutcome on_response(std::string_view bytes);

private:
    // These return the size of the first message, or 0 if it is incomplete.
    std::size_t read_message(std::string_view bytes, ProgramOperations& found);
    std::size_t read_postgresql(std::string_view bytes, ProgramOperations& found);
    std::size_t read_mariadb(std::string_view bytes, ProgramOperations& found);
    std::size_t read_call(std::string_view bytes, ProgramOperations& found);
    RequestOutcome read_postgresql_response(std::string_view bytes);
    std::uint64_t rows_of_command(std::string_view tag);

    std::string server_;
    ServiceSpec::Type type_;
    std::string unread_;
    SqlSession sql_;
    std::map<std::string, std::string> prepared_;  // By name or ID.
    bool awaits_statement_id_{false};
    bool awaits_response_{false};
    std::string response_header_;     // Of PostgreSQL's current message, while it is incomplete.
    std::size_t unread_response_{0};  // The rest of that message.
    std::optional<std::string> command_tag_;  // If that message is CommandComplete.
    std::uint64_t transaction_rows_{0};
    bool is_http_{false};
};

}  // namespace odradek::kafka::serving
