#include "model/serving/application/flows/id_location.h"

#include <charconv>

#include <fmt/format.h>

#include "model/analysis/history/json_cursor.h"
#include "model/base/record_bytes/batch_writer.h"
#include "model/scenario/input/passwords.h"
#include "model/scenario/json.h"
#include "model/scenario/sections/application.h"
#include "model/serving/formats/program_text.h"

namespace odradek::kafka::serving {

namespace {

// The cursor resolves all escapes except those of quotes, backslashes and control characters.
std::string read_json_string(history::JsonCursor& json)
{
    std::string_view const escaped = json.text("a string");
    std::string text;
    for (std::size_t i = 0; i < escaped.size(); ++i) {
        if (unsigned code = 0; escaped.substr(i, 4) == "\\u00" && i + 6 <= escaped.size()) {
            std::from_chars(escaped.data() + i + 4, escaped.data() + i + 6, code, 16);
            text += static_cast<char>(code);
            i += 5;
            continue;
        }
        if (escaped.substr(i, 2) == "\\\\" || escaped.substr(i, 2) == "\\\"")
            ++i;
        text += escaped[i];
    }
    return text;
}

bool enter_json_member(history::JsonCursor& json, std::string const& name)
{
    bool more = false;
    if (json.take('[')) {
        for (std::size_t i = 0; json.next_in_list(more); ++i, json.skip())
            if (std::to_string(i) == name)
                return true;
    } else if (json.take('{')) {
        for (; json.next_in_object(more); json.skip()) {
            bool const found = read_json_string(json) == name;
            json.expect(':', "after a name");
            if (found)
                return true;
        }
    }
    return false;
}

std::string id_in_json(std::string_view document, std::vector<std::string> const& path)
{
    try {
        history::JsonCursor json(document);
        for (std::string const& name : path)
            if (!enter_json_member(json, name))
                return {};
        if (json.take_null())
            return {};
        return json.peek() == '"' ? read_json_string(json) : std::string{json.scalar("an ID")};
    } catch (history::Malformed const&) {
        return {};
    }
}

// A JSON serializer puts quotes around a string.
std::string id_in_bytes(std::optional<std::string> const& bytes)
{
    if (bytes && bytes->starts_with('"') && bytes->find('"', 1) == bytes->size() - 1)
        return bytes->substr(1, bytes->size() - 2);
    return bytes.value_or("");
}

}  // namespace

IdLocation::IdLocation(std::string_view location) : location_(without_id_pattern(location))
{
    if (location_ != location)
        pattern_.emplace(location.substr(location_.size() + 1));
    if (location_.starts_with("json:") || location_.starts_with("key:"))
        json_path_ = pointer_steps(location_.substr(location_.find(':') + 1)).value_or(json_path_);
}

std::string IdLocation::read(RecordInFile const& record) const
{
    if (!pattern_)
        return read_whole(record);
    std::string const text = read_whole(record);
    auto const matches = pattern_->find_all(text);
    // The mask of a password would cut the ID short.
    if (matches.empty() ||
        text.find(matches.front().id + std::string{hidden_password}) != text.npos)
        return {};
    return matches.front().id;
}

std::string IdLocation::read_whole(RecordInFile const& record) const
{
    if (location_ == "key")
        return id_in_bytes(record.key);
    if (location_ == "value")
        return id_in_bytes(record.value);
    if (is_in_value())
        return record.value ? id_in_json(*record.value, json_path_) : "";
    if (location_.starts_with("key:"))
        return record.key ? id_in_json(*record.key, json_path_) : "";
    // As Headers.lastHeader().
    auto const name = std::string_view{location_}.substr(location_.find(':') + 1);
    for (auto header = record.headers.rbegin(); header != record.headers.rend(); ++header)
        if (header->key == name)
            return id_in_bytes(header->value);
    return {};
}

std::vector<RecordInFile> producer_records(RecordBatch const& batch)
{
    if (!batch.shape)
        return decode_records(batch);
    // Simulated records need not be encoded and compressed first.
    std::vector<RecordInFile> records;
    for (std::int32_t place = 0; place < batch.record_count; ++place) {
        RecordInFile& record = records.emplace_back();
        record.offset = batch.offset(place).value;
        record.timestamp = batch.timestamp_ms(place);
        if (batch.key(place))
            record.key = batch.key_text(place);
        if (!batch.tombstone(place))
            record.value = batch.value_text(place);
        for (RecordHeader& header : batch.headers(place))
            record.headers.push_back({std::move(header.key), std::move(header.value)});
    }
    return records;
}

std::string record_sample(RecordInFile const& record)
{
    auto const shown = [](std::optional<std::string> const& bytes) {
        return bytes ? "`" + printable_line(*bytes, 120) + "`" : "null";
    };
    std::string headers;
    for (HeaderInFile const& header : record.headers)
        headers += (headers.empty() ? "" : ", ") + header.key;
    return fmt::format("key {}, value {} and {}", shown(record.key), shown(record.value),
                       headers.empty() ? "no headers" : "headers " + shown(headers));
}

}  // namespace odradek::kafka::serving
