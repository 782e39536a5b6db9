// The results of an optional feature, as tables that every output format can print.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "sim/time.h"

namespace odradek::kafka {

struct ResultBytes {
    std::int64_t count{0};
};

// In JSON: null, a number, a number of bytes, a number of nanoseconds, or a string.
using ResultCell =
    std::variant<std::monostate, std::int64_t, ResultBytes, sim::Duration, std::string>;

struct ResultTable {
    struct Column {
        std::string key;      // In JSON, with its unit: "localBytes", "catchUpNs".
        std::string heading;  // "local size". Empty: only JSON has the column.
    };

    std::string key;  // In JSON, an array with one object per row: "partitions".
    std::string title;
    std::vector<Column> columns;
    std::vector<std::vector<ResultCell>> rows{};  // The terminal shows only the first ones.
};

struct ResultSection {
    std::string key;                     // In JSON: "tieredStorage".
    std::string title;                   // "Tiered storage"
    std::vector<std::string> summary{};  // Sentences.
    std::vector<ResultTable> tables{};
};

}  // namespace odradek::kafka
