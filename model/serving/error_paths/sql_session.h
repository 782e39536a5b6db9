// Names the SQL statements of one connection by their verb and table, and follows its transaction.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "model/serving/error_paths/operation.h"

namespace odradek::kafka::serving {

class SqlSession {
public:
    // Adds nothing for the statements with which a driver sets up or tests its connection.
    void execute(std::string_view statements, ProgramOperations& found);

private:
    void execute_one(std::span<std::string const> words, ProgramOperations& found);
    void end_transaction(ProgramOperations& found);

    bool is_in_transaction_{false};
    bool has_autocommit_{true};
    std::optional<ProgramOperation> first_write_;  // Of the open transaction.
    std::uint64_t transactions_{0};                // Those with a write.
};

}  // namespace odradek::kafka::serving
