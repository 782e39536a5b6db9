// Splits a byte stream into Kafka's size-prefixed frames. The buffer grows with the received data,
// never with the size that a prefix announces.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace odradek::cli {

class FrameBuffer {
public:
    explicit FrameBuffer(std::uint64_t max_frame_bytes) : max_frame_bytes_(max_frame_bytes) {}

    // Space for the next read. It stays valid until the next call of this function.
    std::span<char> prepare();
    // Accepts bytes read into that space.
    void commit(std::size_t size) { end_ += size; }
    void append(std::string_view bytes);
    void discard() { begin_ = end_; }

    // The reason why the next frame is not acceptable, or an empty string.
    std::string problem() const;
    std::uint32_t announced_size() const;  // 0 if the prefix is incomplete.
    std::size_t size() const { return end_ - begin_; }
    bool has_frame() const;
    std::string take_frame();  // Without its prefix.

private:
    static constexpr std::size_t prefix_bytes = 4;

    std::uint64_t max_frame_bytes_;
    std::vector<char> bytes_;
    std::size_t begin_{0};
    std::size_t end_{0};
};

void append_frame(std::string& stream, std::string const& frame);

}  // namespace odradek::cli
