// A sorted map from names to values. Copies share their entries in chunks, so a copy costs one
// reference count, and a change copies one chunk and the list of chunks.
#pragma once

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/containers/ref.h"

namespace odradek::sim {

template <class Value>
class SharedMap {
public:
    Value const* find(std::string_view key) const
    {
        if (!root_)
            return nullptr;
        auto const [chunk, position] = locate(key);
        Entries const& entries = root_->chunks[chunk]->entries;
        return position < std::ssize(entries) && entries[position]->key == key
                   ? &entries[position]->value
                   : nullptr;
    }

    // Adds a default value if the key is new.
    Value& operator[](std::string_view key)
    {
        bool const is_new = find(key) == nullptr;
        auto& chunks = own(root_).chunks;
        if (chunks.empty())
            chunks.push_back(share<Chunk>());
        auto const [chunk, position] = locate(key);
        Entries& entries = own(chunks[chunk]).entries;
        if (is_new)
            own(*entries.emplace(entries.begin() + position)).key = key;
        Value& value = own(entries[position]).value;
        if (entries.size() > max_chunk_size) {
            Ref<Chunk> upper;
            own(upper).entries.assign(entries.begin() + max_chunk_size / 2, entries.end());
            entries.resize(max_chunk_size / 2);
            chunks.insert(chunks.begin() + chunk + 1, std::move(upper));
        }
        return value;
    }

    void erase(std::string_view key)
    {
        if (find(key) == nullptr)
            return;
        auto const [chunk, position] = locate(key);
        auto& chunks = own(root_).chunks;
        Entries& entries = own(chunks[chunk]).entries;
        entries.erase(entries.begin() + position);
        if (entries.empty())
            chunks.erase(chunks.begin() + chunk);
        if (chunks.empty())
            root_ = {};
    }

    // Calls visit(key, value) in the order of the keys.
    template <class Visit>
    void for_each_with_prefix(std::string_view prefix, Visit const& visit) const
    {
        if (!root_)
            return;
        for (auto [chunk, position] = locate(prefix); chunk < std::ssize(root_->chunks);
             ++chunk, position = 0)
            for (Entries const& entries = root_->chunks[chunk]->entries;
                 position < std::ssize(entries); ++position) {
                if (!entries[position]->key.starts_with(prefix))
                    return;
                visit(entries[position]->key, entries[position]->value);
            }
    }

private:
    static constexpr std::size_t max_chunk_size = 128;

    struct Entry final : Shared {
        std::string key;
        Value value{};
    };
    using Entries = std::vector<Ref<Entry>>;
    struct Chunk final : Shared {
        Entries entries;
    };
    struct Root final : Shared {
        std::vector<Ref<Chunk>> chunks;  // Not empty.
    };

    // The chunk and the position at which the key is, or would be.
    std::pair<std::ptrdiff_t, std::ptrdiff_t> locate(std::string_view key) const
    {
        auto const& chunks = root_->chunks;
        auto const chunk = std::partition_point(chunks.begin() + 1, chunks.end(),
                                                [&](auto const& candidate) {
                                                    return candidate->entries[0]->key <= key;
                                                }) -
                           1;
        Entries const& entries = (*chunk)->entries;
        auto const entry =
            std::partition_point(entries.begin(), entries.end(),
                                 [&](auto const& candidate) { return candidate->key < key; });
        return {chunk - chunks.begin(), entry - entries.begin()};
    }

    Ref<Root> root_;
};

}  // namespace odradek::sim
