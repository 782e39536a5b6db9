// Converts records of a real metadata log to the model's types. Random topic UUIDs are mapped to
// sequential ids in order of creation.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/metadata/records.h"
#include "model/base/record_bytes/batch_reader.h"

namespace odradek::cli {

class MetadataInFile {
public:
    // Of a batch, in its order; what the model does not know takes its offset and changes nothing.
    // UserError that names the record if one cannot be read.
    std::vector<kafka::MetadataRecord> records_of(kafka::BatchInFile const& batch);
    // By its UUID, as Kafka prints it; the next number if it is new.
    kafka::TopicId topic(std::string const& uuid);
    std::string uuid_of(kafka::TopicId topic) const;  // Empty: there is no such topic.

private:
    std::map<std::string, kafka::TopicId> topics_;
};

// "AAAAAAAAAAAAAAAAAAAAAQ", as meta.properties and records have it.
kafka::DirectoryId read_uuid(std::string_view text);
// Reads 16 bytes, and returns their text form.
std::string next_uuid(kafka::ByteReader& in);

}  // namespace odradek::cli
