// A per-thread LIFO cache of small blocks, for builds with mimalloc. A run frees most blocks within
// an event or two. mimalloc uses up a whole page before it reuses one of them, and by then the
// block has left the CPU caches.
#include <array>
#include <cstddef>
#include <new>

#include <mimalloc.h>

namespace {

constexpr std::size_t word = 8;  // mimalloc rounds every size up to it.
constexpr std::size_t largest = 512;
// Enough for the blocks that a sim::LongList frees at once when it packs its elements.
constexpr std::size_t max_blocks_per_size = 2048;

struct FreeBlock {
    FreeBlock* next;
};
struct FreeBlocks {
    FreeBlock* first;
    std::size_t room;
};

// By size in words. The capacity is zero before a thread's first free, and after it exits.
constinit thread_local std::array<FreeBlocks, largest / word + 1> free_blocks{};
constinit thread_local bool is_initialized = false;

FreeBlocks& blocks_of(std::size_t size) { return *(free_blocks.data() + (size + word - 1) / word); }

// Lives as long as its thread.
struct CacheLifetime {
    CacheLifetime()
    {
        for (FreeBlocks& blocks : free_blocks)
            blocks.room = max_blocks_per_size;
    }
    CacheLifetime(CacheLifetime const&) = delete;
    CacheLifetime& operator=(CacheLifetime const&) = delete;
    ~CacheLifetime()
    {
        for (FreeBlocks& blocks : free_blocks) {
            blocks.room = 0;
            while (FreeBlock* const block = blocks.first) {
                blocks.first = block->next;
                mi_free(block);
            }
        }
    }
};

[[gnu::noinline]] void free_uncached(void* block)
{
    mi_free(block);
    if (is_initialized)
        return;
    is_initialized = true;
    thread_local CacheLifetime const lifetime;
}

}  // namespace

void* operator new(std::size_t size)
{
    if (size > largest || blocks_of(size).first == nullptr)
        return mi_new(size);
    FreeBlocks& blocks = blocks_of(size);
    FreeBlock* const block = blocks.first;
    blocks.first = block->next;
    ++blocks.room;
    __builtin_prefetch(blocks.first);
    return block;
}

void operator delete(void* block, std::size_t size) noexcept
{
    if (size > largest || block == nullptr || blocks_of(size).room == 0)
        return free_uncached(block);
    FreeBlocks& blocks = blocks_of(size);
    blocks.first = ::new (block) FreeBlock{blocks.first};
    --blocks.room;
}

void operator delete(void* block) noexcept { mi_free(block); }
