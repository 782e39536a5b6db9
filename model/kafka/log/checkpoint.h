// The small files beside the logs: each is replaced whole and durably. As Kafka writes them:
// version, number of lines, lines. Source: LeaderEpochCheckpointFile, OffsetCheckpointFile,
// PartitionMetadataFile.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/protocol/types.h"
#include "model/kafka/log/leader_epoch_cache.h"
#include "sim/containers/ref.h"
#include "sim/disk/disk.h"

namespace odradek::kafka {

// A partition's directory name, "orders-0", shared by everything that says it.
struct PartitionName : sim::Shared {
    explicit PartitionName(std::string name) : text(std::move(name)) {}
    std::string text;
};

// A small text file. The text is made when somebody asks; its size is that of the text, and is
// counted once.
class TextFile : public sim::Blob {
public:
    std::uint64_t size() const final
    {
        if (size_ == 0)
            size_ = count();
        return size_;
    }
    void write_to(std::string& bytes) const final { bytes += text(); }
    virtual std::string text() const = 0;

private:
    virtual std::uint64_t count() const { return text().size(); }

    mutable std::uint64_t size_{0};  // 0: not counted yet.
};

// Takes the words of a file: writes them down, or only counts what they take.
class TextSink {
public:
    explicit TextSink(std::string* text = nullptr) : text_(text) {}
    TextSink& operator<<(std::string_view word);
    TextSink& operator<<(std::int64_t number);
    std::uint64_t size() const { return size_; }

private:
    std::string* text_;
    std::uint64_t size_{0};
};

// A file that is written often, and nearly never read as text: its size takes no text.
class CheckpointFile : public TextFile {
public:
    std::string text() const final;

private:
    std::uint64_t count() const final;
    virtual void say(TextSink& out) const = 0;
};

// <partition>/leader-epoch-checkpoint.
class LeaderEpochCheckpoint final : public CheckpointFile {
public:
    explicit LeaderEpochCheckpoint(std::vector<EpochEntry> list) : entries(std::move(list)) {}

    std::vector<EpochEntry> entries;

private:
    void say(TextSink& out) const override;
};

// replication-offset-checkpoint: the high watermarks of all replicas of a broker.
class OffsetCheckpoint final : public CheckpointFile {
public:
    struct Entry {
        TopicPartition partition;
        Offset offset;
        sim::Ref<PartitionName> name;
    };
    explicit OffsetCheckpoint(std::vector<Entry> list) : entries(std::move(list)) {}

    std::vector<Entry> entries;  // By partition, ascending.

private:
    void say(TextSink& out) const override;
};

// <partition>/partition.metadata: which topic of that name it is (KIP-516).
class PartitionMetadataFile final : public TextFile {
public:
    explicit PartitionMetadataFile(TopicPartition owner) : partition(owner) {}
    std::string text() const override;

    TopicPartition partition;

private:
    std::uint64_t count() const override;
};

// The content of a file that is replaced whole; null when it was never written or is not a T.
template <class T>
T const* whole_file(sim::LongList<sim::Extent> const& extents)
{
    if (extents.empty() || extents.back().torn())
        return nullptr;
    return dynamic_cast<T const*>(extents.back().blob.get());
}

}  // namespace odradek::kafka
