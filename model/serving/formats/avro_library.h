// Guards the calls into Avro C. That library trusts the lengths in its input, leaks on errors, and
// has global state. So all calls hold one lock, and allocate from an arena with a size limit.
#pragma once

#include <cstddef>
#include <memory>
#include <mutex>
#include <vector>

namespace odradek::kafka::serving {

// Owns all that the library allocates during the calls that use it.
struct AvroArena {
    std::vector<std::unique_ptr<std::max_align_t[]>> blocks;
};

class AvroCall {
public:
    // A larger allocation fails, which the library reports as an error.
    explicit AvroCall(AvroArena& arena, std::size_t max_allocation_bytes = SIZE_MAX / 2);
    ~AvroCall();
    AvroCall(AvroCall const&) = delete;
    AvroCall& operator=(AvroCall const&) = delete;

private:
    static void* allocate(void* call, void* old, std::size_t old_size, std::size_t size);

    std::scoped_lock<std::mutex> lock_;
    AvroArena& arena_;
    std::size_t max_allocation_bytes_;
};

}  // namespace odradek::kafka::serving
