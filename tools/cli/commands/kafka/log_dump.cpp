#include "tools/cli/commands/kafka/log_dump.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "model/base/record_bytes/byte_reader.h"
#include "model/base/record_bytes/control_record.h"
#include "model/base/record_bytes/coordinator_messages.h"
#include "model/base/record_bytes/message_schema.h"

namespace odradek::cli {

namespace {

using namespace kafka;

}  // namespace

DecodedRecord decoded(RecordInFile const& record, Decoder decoder)
{
    if (decoder == Decoder::text)
        return {record.key, record.value};
    if (decoder == Decoder::cluster_metadata) {
        MessageInFile const message = read_metadata_record(record.value.value_or(""));
        if (message.problem)
            return {{},
                    fmt::format("Error at {}, skipping. {}", record.offset, message.problem->what)};
        return {{},
                fmt::format(R"({{"type":"{}","version":{},"data":{}}})", message.type,
                            message.version, message.json)};
    }
    if (!record.key)
        return {fmt::format("Error at offset {}, skipping. The record has no key", record.offset),
                {}};
    CoordinatorRecordInFile const is = read_coordinator_record(
        decoder == Decoder::consumer_offsets ? CoordinatorTopic::consumer_offsets
        : decoder == Decoder::share_state    ? CoordinatorTopic::share_state
                                             : CoordinatorTopic::transaction_state,
        *record.key, record.value);
    if (is.problem)
        return {fmt::format("Error at offset {}, skipping. {}", record.offset, is.problem->what),
                {}};
    if (!is.known)
        return {
            fmt::format("Unknown record type {} at offset {}, skipping.", is.type, record.offset),
            {}};
    return {fmt::format(R"({{"type":"{}","data":{}}})", is.type, is.key),
            is.value ? fmt::format(R"({{"version":"{}","data":{}}})", is.version, *is.value)
                     : "<DELETE>"};
}

std::string control_text(RecordInFile const& record)
{
    auto const type = control_type_of(record.key.value_or(""));
    if (!type)
        return "controlType: UNKNOWN";
    std::string const value = record.value.value_or("");
    if (*type == ControlType::abort || *type == ControlType::commit) {
        ByteReader in(value);
        in.i16();
        std::int32_t const epoch = in.i32();
        if (!in.good())
            return fmt::format("endTxnMarker: {} is truncated ({} bytes)", to_string(*type),
                               value.size());
        return fmt::format("endTxnMarker: {} coordinatorEpoch: {}", to_string(*type), epoch);
    }
    MessageInFile const message = read_control_record(*type, value);
    if (message.problem)
        return fmt::format("{} cannot be decoded: {}", to_string(*type), message.problem->what);
    // Of all of them Kafka prints a colon behind this one.
    return fmt::format("{}{} {}", message.type, *type == ControlType::leader_change ? ":" : "",
                       message.json);
}

std::vector<IndexMismatch>
offset_index_mismatches(std::vector<OffsetIndexEntryInFile> const& entries, LogFile const& log,
                        DumpWishes const& wishes)
{
    std::vector<IndexMismatch> wrong;
    for (OffsetIndexEntryInFile const& entry : entries) {
        auto const position = static_cast<std::uint64_t>(std::max(entry.position, 0));
        std::string_view const rest = std::string_view(log.bytes).substr(
            std::min<std::uint64_t>(position, log.bytes.size()), wishes.max_message_bytes);
        BatchReader reader(rest);
        auto const batch = reader.next();
        if (!batch)
            wrong.push_back({fmt::format("Index offset: {}, no batch at position {}", entry.offset,
                                         entry.position)});
        else if (batch->last_offset() != entry.offset)
            wrong.push_back({fmt::format("Index offset: {}, log offset: {}", entry.offset,
                                         batch->last_offset())});
    }
    return wrong;
}

std::vector<IndexMismatch> time_index_mismatches(std::vector<TimeIndexEntryInFile> const& entries,
                                                 LogFile const& log, DumpWishes const&)
{
    // By last offset: the latest time of a record in the batch.
    std::map<std::int64_t, std::int64_t> latest;
    BatchReader reader(log.bytes);
    while (auto const batch = reader.next()) {
        std::int64_t time = -1;
        for (RecordInFile const& record : read_records(*batch).records)
            time = std::max(time, record.timestamp);
        latest.emplace(batch->last_offset(), time);
    }
    std::vector<IndexMismatch> wrong;
    std::int64_t before = -1;
    for (TimeIndexEntryInFile const& entry : entries) {
        auto const at = latest.lower_bound(entry.offset);
        if (at == latest.end() || at->first != entry.offset) {
            wrong.push_back({fmt::format("Indexed offset: {}, found log offset: {}", entry.offset,
                                         at == latest.end() ? -1 : at->first)});
        } else {
            if (at->second != entry.timestamp)
                wrong.push_back({fmt::format("Index timestamp: {}, log timestamp: {}",
                                             entry.timestamp, at->second)});
            if (before >= entry.timestamp)
                wrong.push_back(
                    {fmt::format("Index timestamp: {}, Previously indexed timestamp: {}",
                                 entry.timestamp, before)});
        }
        before = entry.timestamp;
    }
    return wrong;
}

}  // namespace odradek::cli
