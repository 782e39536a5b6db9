// The keys and tombstone flags of an external batch, by `place`: a record's index in the batch.
// Checkers keep this table after the logs have deleted the batch's payload.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/containers/packing.h"
#include "sim/containers/ref.h"
#include "sim/containers/shelf.h"

namespace odradek::kafka {

class KeyTable final : public sim::Shared {
public:
    class Builder {
    public:
        explicit Builder(std::size_t expected_records) { entries_.reserve(expected_records); }
        // The keys must total less than 2^30 bytes.
        void add(std::optional<std::string_view> key, bool tombstone);
        // Empty if no record has a key or is a tombstone.
        sim::Ref<KeyTable> finish() const;

    private:
        std::vector<std::uint32_t> entries_;
        std::string keys_;
    };

    KeyTable(std::size_t count, std::string bytes) : count_(count), bytes_(std::move(bytes)) {}

    std::optional<std::string> key(std::int32_t place) const;
    bool tombstone(std::int32_t place) const;

    // Moves a large table to the spill store until it is next read. This does not affect a run.
    void spill() const;
    // A small table is copied into the pack, a large one is referenced. `table` may be null.
    static void pack(KeyTable const* table, sim::Packer& packer);
    static sim::Ref<KeyTable> unpack(sim::Unpacker& unpacker);

private:
    bool is_large() const;
    std::uint32_t entry(std::int32_t place) const;

    std::size_t count_;
    // One entry per record (the end of its key, and two flags), then the keys. Empty while spilled.
    mutable std::string bytes_;
    mutable sim::Ref<sim::ShelvedBytes> spilled_;
};

}  // namespace odradek::kafka
