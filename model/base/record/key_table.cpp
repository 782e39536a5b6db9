#include "model/base/record/key_table.h"

#include <algorithm>
#include <cstring>

namespace odradek::kafka {

namespace {

constexpr std::uint32_t key_entry_has_key = 1;
constexpr std::uint32_t key_entry_tombstone = 2;
constexpr unsigned key_entry_flag_bits = 2;
constexpr std::size_t key_entry_bytes = sizeof(std::uint32_t);
constexpr std::size_t large_key_table_bytes = 8192;

}  // namespace

void KeyTable::Builder::add(std::optional<std::string_view> key, bool tombstone)
{
    if (key)
        keys_ += *key;
    entries_.push_back(static_cast<std::uint32_t>(keys_.size()) << key_entry_flag_bits |
                       (key ? key_entry_has_key : 0) | (tombstone ? key_entry_tombstone : 0));
}

sim::Ref<KeyTable> KeyTable::Builder::finish() const
{
    if (std::all_of(entries_.begin(), entries_.end(),
                    [](std::uint32_t entry) { return entry == 0; }))
        return {};
    std::size_t const keys_at = entries_.size() * key_entry_bytes;
    std::string bytes(keys_at + keys_.size(), '\0');
    std::memcpy(bytes.data(), entries_.data(), keys_at);
    keys_.copy(bytes.data() + keys_at, keys_.size());
    return sim::share<KeyTable>(entries_.size(), std::move(bytes));
}

std::uint32_t KeyTable::entry(std::int32_t place) const
{
    if (bytes_.empty())
        bytes_ = spilled_->bytes();
    std::uint32_t value = 0;
    std::memcpy(&value, &bytes_[static_cast<std::size_t>(place) * key_entry_bytes], sizeof value);
    return value;
}

std::optional<std::string> KeyTable::key(std::int32_t place) const
{
    std::uint32_t const found = entry(place);
    if ((found & key_entry_has_key) == 0)
        return std::nullopt;
    std::uint32_t const begin = place == 0 ? 0 : entry(place - 1) >> key_entry_flag_bits;
    return bytes_.substr(count_ * key_entry_bytes + begin, (found >> key_entry_flag_bits) - begin);
}

bool KeyTable::tombstone(std::int32_t place) const
{
    return (entry(place) & key_entry_tombstone) != 0;
}

bool KeyTable::is_large() const { return spilled_ || bytes_.size() >= large_key_table_bytes; }

void KeyTable::spill() const
{
    if (!is_large())
        return;
    if (!spilled_)
        spilled_ = sim::shelve(bytes_);
    std::string().swap(bytes_);
}

void KeyTable::pack(KeyTable const* table, sim::Packer& packer)
{
    if (table == nullptr || table->is_large()) {
        packer.number(0);
        packer.object_reference(table);
    } else {
        packer.number(static_cast<std::int64_t>(table->count_));
        packer.text(table->bytes_);
    }
}

sim::Ref<KeyTable> KeyTable::unpack(sim::Unpacker& unpacker)
{
    auto const count = static_cast<std::size_t>(unpacker.number());
    return count == 0
               ? sim::Ref<KeyTable>(static_cast<KeyTable const*>(unpacker.object_reference()))
               : sim::share<KeyTable>(count, unpacker.text());
}

}  // namespace odradek::kafka
