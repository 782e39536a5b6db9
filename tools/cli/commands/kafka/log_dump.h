// What kafka-dump-log says of one file, as values: the text and the JSON are made from it. Facts
// from Kafka's DumpLogSegments.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/record_bytes/batch_reader.h"
#include "model/base/record_bytes/index_reader.h"
#include "tools/cli/commands/kafka/log_files.h"

namespace odradek::cli {

// What the records of a log are read as.
enum class Decoder : std::uint8_t {
    text,
    cluster_metadata,
    consumer_offsets,
    transaction_log,
    share_state,
};

struct DumpWishes {
    bool deep{false};           // Records too ...
    bool contents{false};       // ... and their keys and values.
    bool skip_metadata{false};  // Of records.
    Decoder decoder{Decoder::text};
    bool verify_only{false};                     // Of indexes: say what is wrong, print no entry.
    bool sanity_only{false};                     // Of indexes: what a broker checks when it starts.
    std::uint64_t max_bytes{~std::uint64_t{0}};  // Of batches.
    std::uint64_t max_message_bytes{5 << 20};    // Of a batch that an index leads to.
};

// Prints it as Kafka's tool does, problems on stderr; false when something was wrong.
bool dump_text(LogFiles const& files, LogFile const& file, DumpWishes const& wishes);

// One object for a file; false as above.
bool dump_json(LogFiles const& files, LogFile const& file, DumpWishes const& wishes,
               std::string& json);

// A record's key and value by the decoder that was asked for: as they are, or JSON text. Nothing:
// it is not shown.
struct DecodedRecord {
    std::optional<std::string> key;
    std::optional<std::string> payload;
};
DecodedRecord decoded(kafka::RecordInFile const& record, Decoder decoder);
// Of a control batch: " endTxnMarker: COMMIT coordinatorEpoch: 3" and its like, without the blank.
std::string control_text(kafka::RecordInFile const& record);

// An index entry that the log beside it does not bear out.
struct IndexMismatch {
    std::string what;
    bool operator==(IndexMismatch const&) const = default;
};
std::vector<IndexMismatch>
offset_index_mismatches(std::vector<kafka::OffsetIndexEntryInFile> const& entries,
                        LogFile const& log, DumpWishes const& wishes);
std::vector<IndexMismatch>
time_index_mismatches(std::vector<kafka::TimeIndexEntryInFile> const& entries, LogFile const& log,
                      DumpWishes const& wishes);

}  // namespace odradek::cli
