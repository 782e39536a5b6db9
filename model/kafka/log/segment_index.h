// The indexes of one segment: entries in memory, and how much of them the file has. A file gets
// whole pages while the segment is written to, and the rest when it is flushed or closed: what a
// memory-mapped file is on a machine. After an unclean shutdown they are made anew from the log,
// from the recovery point on. Source: AbstractIndex, OffsetIndex, TimeIndex.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/process/out.h"
#include "model/base/protocol/types.h"
#include "sim/containers/long_list.h"
#include "sim/containers/packed_items.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

// Big-endian, as all numbers in Kafka's files.
void put_int32(std::string& bytes, std::int32_t value);
void put_int64(std::string& bytes, std::int64_t value);

// NNN.index: the batch with that offset in it begins at that byte of the .log.
struct OffsetIndexEntry {
    static constexpr std::uint32_t bytes = 8;
    std::uint32_t relative_offset;  // To the segment's base; of the batch's last record.
    std::uint32_t position;

    void write_to(std::string& out) const;
    bool operator==(OffsetIndexEntry const&) const = default;
};
DESCRIBE(OffsetIndexEntry, relative_offset, position)

// NNN.timeindex: no record up to that offset is later than that time.
struct TimeIndexEntry {
    static constexpr std::uint32_t bytes = 12;
    std::int64_t timestamp_ms;
    std::uint32_t relative_offset;

    void write_to(std::string& out) const;
    bool operator==(TimeIndexEntry const&) const = default;
};
DESCRIBE(TimeIndexEntry, timestamp_ms, relative_offset)

// A stretch of an index file. It is read when a broker starts, if ever, so it is packed at once.
template <class Entry>
class IndexPage final : public sim::Blob {
public:
    explicit IndexPage(std::vector<Entry> const& list)
        : count_(list.size()), packed_(sim::ItemPacker::pack<Entry>(list).numbers)
    {
    }
    std::uint64_t size() const override { return count_ * Entry::bytes; }
    void write_to(std::string& out) const override
    {
        for (Entry const& entry : entries())
            entry.write_to(out);
    }
    std::vector<Entry> entries() const
    {
        std::vector<Entry> list;
        sim::ItemUnpacker::unpack({packed_, {}}, count_, list);
        return list;
    }

private:
    std::size_t count_;
    sim::Ref<sim::ShelvedBytes> packed_;
};

template <class Entry>
class SegmentIndex {
public:
    static constexpr std::size_t page_entries = 4096 / Entry::bytes;

    sim::LongList<Entry> const& entries() const { return entries_; }
    std::optional<sim::FileId> file() const { return file_; }
    // The file's entries are read; what is torn counts for nothing. False: it is not an index.
    bool load(Env const& env, sim::FileId file)
    {
        file_ = file;
        for (sim::Extent const& extent : env.read(file)) {
            auto const* page = dynamic_cast<IndexPage<Entry> const*>(extent.blob.get());
            if (page == nullptr || extent.torn())
                return false;
            for (Entry const& entry : page->entries())
                entries_.push_back(entry);
        }
        written_ = entries_.size();
        return true;
    }
    // Its file is there from here on, and empty.
    void make(Env const& env, std::string_view path, Out& out)
    {
        file_ = env.open(path);
        out.create(*file_);  // An older file of that path may be about to go.
        if (env.disk->size(*file_) != 0)
            out.truncate(*file_, 0);
    }
    // Whole pages go to the file, which is made when it is needed; only then is path_of() asked.
    template <class PathOf>
    void push(Env const& env, PathOf const& path_of, Entry entry, Out& out)
    {
        entries_.push_back(entry, entries_.size() - written_);
        if (entries_.size() - written_ >= page_entries)
            write(env, path_of(), out);
    }
    // All goes to the file.
    void write(Env const& env, std::string_view path, Out& out)
    {
        if (written_ == entries_.size())
            return;
        if (!file_)
            make(env, path, out);
        auto const from = entries_.begin() + static_cast<std::ptrdiff_t>(written_);
        out.append(*file_, sim::share<IndexPage<Entry>>(std::vector<Entry>(from, entries_.end())));
        written_ = entries_.size();
        unflushed_ = true;
    }
    void flush(Env const& env, std::string_view path, Out& out)
    {
        write(env, path, out);
        if (file_ && std::exchange(unflushed_, false))
            out.flush(*file_);
    }
    // Its file, if it has one, is called otherwise from here on.
    void rename(std::string path, Out& out)
    {
        if (file_)
            out.rename(*file_, std::move(path));
    }
    // Only entries of what lies before `end` stay; `base`: of the segment.
    void truncate_to(Offset base, Offset end, Out& out)
    {
        auto const at =
            std::partition_point(entries_.begin(), entries_.end(), [&](Entry const& entry) {
                return base + std::int64_t{entry.relative_offset} < end;
            });
        cut(static_cast<std::size_t>(at - entries_.begin()), out);
    }
    // Only the first `count` entries stay.
    void cut(std::size_t count, Out& out)
    {
        if (count >= entries_.size())
            return;
        entries_.truncate(count);
        if (written_ <= count)
            return;
        out.truncate(*file_, 0);
        written_ = 0;
        unflushed_ = true;
    }
    // Empties it and its file; what is not in the order of an index goes too.
    void reset(Out& out)
    {
        entries_.clear();
        if (file_) {
            out.truncate(*file_, 0);
            unflushed_ = true;
        }
        written_ = 0;
    }

private:
    sim::LongList<Entry> entries_;
    std::optional<sim::FileId> file_;
    std::size_t written_{0};  // So many of the entries are in the file.
    bool unflushed_{false};
};

}  // namespace odradek::kafka
