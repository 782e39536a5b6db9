// Tests the program's operator new and delete (tools/cli/host/block_cache.cpp), which are linked
// into this executable.
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <new>
#include <thread>
#include <vector>

#include <doctest/doctest.h>

#include "sim/random/words.h"

namespace odradek::tests::block_cache_test {

namespace {

using Block = std::vector<std::uint8_t>;

Block random_block(sim::Words& words)
{
    // Mostly a few small sizes, so that blocks are reused. The rest span the largest cached size.
    std::size_t const size = 1 + (words.below(4) == 0 ? words.below(600) : words.below(24));
    Block block(size);
    std::fill(block.begin(), block.end(), static_cast<std::uint8_t>(words.next()));
    return block;
}

bool is_intact(Block const& block)
{
    return std::all_of(block.begin(), block.end(),
                       [&](std::uint8_t byte) { return byte == block.front(); });
}

// Replaces blocks at random, and returns the number whose contents were corrupted.
int churn(std::vector<Block>& blocks, std::uint64_t seed)
{
    sim::Words words(seed);
    int corrupted = 0;
    for (int i = 0; i < 50'000; ++i) {
        Block& block = blocks[words.below(blocks.size())];
        corrupted += is_intact(block) ? 0 : 1;
        block = random_block(words);
    }
    return corrupted;
}

}  // namespace

TEST_CASE("a small block that was just freed is the next one of its size")
{
    ::operator delete(::operator new(8), 8);  // A thread's first freed block is not cached.
    for (std::size_t const size : {1U, 8U, 9U, 200U, 512U}) {
        CAPTURE(size);
        std::array<void*, 2> blocks{::operator new(size), ::operator new(size)};
        std::array<void*, 2> const freed = blocks;
        for (void* const block : blocks)
            ::operator delete(block, size);
        blocks[1] = ::operator new(size);
        blocks[0] = ::operator new(size);
        CHECK(blocks == freed);
        for (void* const block : blocks)
            ::operator delete(block, size);
    }
}

TEST_CASE("blocks in use stay intact, even if one thread frees the blocks of another")
{
    std::vector<Block> blocks(5'000);
    for (std::uint64_t seed = 1; seed <= 3; ++seed) {
        int corrupted = churn(blocks, seed);
        std::thread([&] { corrupted += churn(blocks, 100 + seed); }).join();
        CHECK(corrupted == 0);
        blocks = std::vector<Block>(blocks.size());  // Frees more blocks than the cache holds.
    }
}

}  // namespace odradek::tests::block_cache_test
