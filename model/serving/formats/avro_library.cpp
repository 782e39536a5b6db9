#include "model/serving/formats/avro_library.h"

#include <algorithm>
#include <cstring>

#include <avro.h>

namespace odradek::kafka::serving {

static std::mutex avro_library_mutex;

AvroCall::AvroCall(AvroArena& arena, std::size_t max_allocation_bytes)
    : lock_(avro_library_mutex), arena_(arena), max_allocation_bytes_(max_allocation_bytes)
{
    avro_set_allocator(allocate, this);
    avro_set_error("");  // Some messages include the previous one.
}

AvroCall::~AvroCall() { avro_set_allocator(nullptr, nullptr); }

// A size of 0 frees a block. It also results from a string of length -1, which must fail.
void* AvroCall::allocate(void* call, void* old, std::size_t old_size, std::size_t size)
{
    AvroCall const& self = *static_cast<AvroCall const*>(call);
    if (size == 0 || size > self.max_allocation_bytes_)
        return nullptr;
    auto const& block = self.arena_.blocks.emplace_back(
        std::make_unique<std::max_align_t[]>(size / sizeof(std::max_align_t) + 1));
    if (old != nullptr)
        std::memcpy(block.get(), old, std::min(old_size, size));
    return block.get();
}

}  // namespace odradek::kafka::serving
