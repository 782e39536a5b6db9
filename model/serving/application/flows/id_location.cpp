#include "model/serving/application/flows/id_location.h"

#include <optional>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/base/record_bytes/batch_writer.h"
#include "model/scenario/input/passwords.h"
#include "model/scenario/json.h"
#include "model/scenario/sections/application.h"
#include "model/serving/formats/json_values.h"
#include "model/serving/formats/program_text.h"

namespace odradek::kafka::serving {

namespace {

// Finds the scalar at a path in the events of nlohmann's parser. It stops at the event after that
// scalar, so the rest of a record costs no time and need not be valid.
class JsonIdFinder {
public:
    explicit JsonIdFinder(std::vector<std::string> const& path) : path_(path) {}

    std::string id() const { return id_.value_or(""); }

    bool null() { return string(""); }
    bool boolean(bool value) { return string(value ? "true" : "false"); }
    bool number_integer(std::int64_t value) { return string(std::to_string(value)); }
    bool number_unsigned(std::uint64_t value) { return string(std::to_string(value)); }
    bool number_float(auto /*value*/, std::string const& written) { return string(written); }
    static bool binary(auto const& /*bytes*/) { return false; }
    bool string(std::string const& text)
    {
        if (id_)
            return false;
        count_element();
        if (position_ == path_)
            id_ = text;
        return true;
    }
    bool key(std::string const& name)
    {
        position_.back() = name;
        return !id_;
    }
    bool start_object(std::size_t /*size*/) { return open(std::nullopt); }
    bool start_array(std::size_t /*size*/) { return open(0); }
    bool end_object() { return close(); }
    bool end_array() { return close(); }
    // An error right after the scalar puts it in doubt: 007 begins with the number 0.
    bool parse_error(std::size_t /*count*/, std::string const& /*token*/, auto const& /*error*/)
    {
        id_.reset();
        return false;
    }

private:
    void count_element()
    {
        if (indexes_.empty())
            return;
        if (std::optional<std::size_t>& next = indexes_.back())
            position_.back() = std::to_string((*next)++);
    }
    bool open(std::optional<std::size_t> first_index)
    {
        count_element();
        position_.emplace_back();
        indexes_.push_back(first_index);
        return !id_ && position_.size() <= max_json_depth;
    }
    bool close()
    {
        position_.pop_back();
        indexes_.pop_back();
        return !id_;
    }

    std::vector<std::string> const& path_;
    std::vector<std::string> position_;                // The path of the current value.
    std::vector<std::optional<std::size_t>> indexes_;  // The next index of each open list.
    std::optional<std::string> id_;
};

std::string id_in_json(std::string_view document, std::vector<std::string> const& path)
{
    JsonIdFinder finder(path);
    nlohmann::json::sax_parse(document, &finder);
    return finder.id();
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
