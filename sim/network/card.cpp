#include "sim/network/card.h"

#include <algorithm>

#include "sim/network/link.h"
#include "sim/wide.h"

namespace odradek::sim {

Duration CardQueue::pass(Instant now, std::uint64_t bytes, std::uint64_t speed)
{
    if (speed == 0 || bytes == 0)
        return {};
    Duration const length = sending_time(bytes, speed);
    std::size_t const size_class = bytes <= 65'536 ? 0 : bytes <= 1'048'576 ? 1 : 2;
    for (std::size_t i = size_class; i < free_at_.size(); ++i)
        free_at_[i] = std::max(free_at_[i], now) + length;
    return free_at_[size_class] - now;
}

namespace {

// The transfer time of `bytes` at `size` bytes per round trip.
Duration window_transfer_time(std::uint64_t bytes, std::uint64_t size, Duration round_trip)
{
    return {static_cast<std::int64_t>(Wide{round_trip.ns} * static_cast<Wide>(bytes) /
                                      static_cast<Wide>(size))};
}

}  // namespace

Duration Window::rest(std::uint64_t bytes, Duration round_trip) const
{
    return size_ == 0 || bytes <= size_ ? Duration{}
                                        : window_transfer_time(bytes - size_, size_, round_trip);
}

Instant Window::leave(Instant departure, std::uint64_t bytes, Duration round_trip)
{
    if (size_ == 0)
        return departure;
    busy_until_ = std::max(busy_until_, departure) + window_transfer_time(bytes, size_, round_trip);
    return std::max(departure, busy_until_ - round_trip);
}

}  // namespace odradek::sim
