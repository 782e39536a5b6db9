#include "model/kafka/log/checkpoint.h"

#include <string_view>

#include <fmt/format.h>

#include "model/base/protocol/topic_uuid.h"

namespace odradek::kafka {

TextSink& TextSink::operator<<(std::string_view word)
{
    size_ += word.size();
    if (text_ != nullptr)
        *text_ += word;
    return *this;
}

TextSink& TextSink::operator<<(std::int64_t number)
{
    if (text_ != nullptr)
        return *this << std::to_string(number);
    size_ += number < 0 ? 2 : 1;
    for (std::int64_t rest = number / 10; rest != 0; rest /= 10)
        ++size_;
    return *this;
}

std::uint64_t CheckpointFile::count() const
{
    TextSink counted;
    say(counted);
    return counted.size();
}

std::string CheckpointFile::text() const
{
    std::string text;
    TextSink written(&text);
    say(written);
    return text;
}

void LeaderEpochCheckpoint::say(TextSink& out) const
{
    out << "0\n" << static_cast<std::int64_t>(entries.size()) << "\n";
    for (EpochEntry const& entry : entries)
        out << entry.epoch.value << " " << entry.start.value << "\n";
}

void OffsetCheckpoint::say(TextSink& out) const
{
    out << "0\n" << static_cast<std::int64_t>(entries.size()) << "\n";
    for (Entry const& entry : entries) {
        std::string_view const name = entry.name->text;
        out << name.substr(0, name.rfind('-')) << " " << entry.partition.partition << " "
            << entry.offset.value << "\n";
    }
}

std::string PartitionMetadataFile::text() const
{
    return fmt::format("version: 0\ntopic_id: {}", to_string(uuid_of(partition.topic)));
}

// Every topic id has as many letters.
std::uint64_t PartitionMetadataFile::count() const
{
    static std::uint64_t const size = text().size();
    return size;
}

}  // namespace odradek::kafka
