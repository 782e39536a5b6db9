#include "sim/network/link.h"

#include <algorithm>

#include "sim/ensure.h"

namespace odradek::sim {

namespace {

constexpr Site fault_latency_site("network.fault_latency");
constexpr Site loss_site("network.loss");
constexpr Site packet_loss_site("network.packet_loss");
constexpr Site duplicate_site("network.duplicate");
constexpr Site reset_site("network.reset");

Duration doubled(Duration first, int times, Duration longest)
{
    Duration wait = first;
    for (int i = 0; i < times && wait < longest; ++i)
        wait = wait * 2;
    return std::min(wait, longest);
}

}  // namespace

Duration sending_time(std::uint64_t bytes, std::uint64_t bandwidth)
{
    constexpr std::uint64_t second = 1'000'000'000;
    constexpr std::uint64_t most = UINT64_MAX / (2 * second);  // The products below must fit.
    if (bytes <= most && bandwidth <= most)
        return {static_cast<std::int64_t>((bytes * second + bandwidth - 1) / bandwidth)};
    std::uint64_t const whole = bytes / bandwidth * second;
    std::uint64_t rest = bytes % bandwidth;
    while (bandwidth > most) {  // 9 GB/s.
        rest /= 2;
        bandwidth /= 2;
    }
    return {static_cast<std::int64_t>(whole + (rest * second + bandwidth - 1) / bandwidth)};
}

Duration TcpRules::retransmit_after(int retransmissions) const
{
    return doubled(retransmit_first, retransmissions, retransmit_longest);
}

Duration TcpRules::connect_retry_after(int retries) const
{
    // 1, 1 + 2, 1 + 2 + 4... seconds.
    return doubled(connect_retry_first, retries + 1, Duration::forever() / 2) - connect_retry_first;
}

Instant Wire::reserve_in_gaps(Instant now, Instant earliest, Duration length)
{
    std::vector<Busy>& busy = before_.get();
    busy.push_back(last_);
    auto const past =
        std::find_if(busy.begin(), busy.end(), [now](Busy const& one) { return one.end > now; });
    busy.erase(busy.begin(), past);

    auto const first = std::find_if(busy.begin(), busy.end(),
                                    [earliest](Busy const& one) { return one.end >= earliest; });
    Instant const begin = first != busy.end() ? std::min(first->begin, earliest) : earliest;
    Instant at = earliest;
    Duration left = length;
    auto next = first;
    // Everything from `first` to `next` and the gaps between them become one busy time.
    for (;;) {
        if (next != busy.end() && next->begin <= at) {
            at = std::max(at, next->end);
            ++next;
            continue;
        }
        Duration const gap = next != busy.end() ? next->begin - at : left;
        Duration const taken = std::min(gap, left);
        at = at + taken;
        left -= taken;
        if (left.ns == 0)
            break;
    }
    Instant end = at;
    if (next != busy.end() && next->begin == at) {
        end = next->end;
        ++next;
    }
    if (first == next) {
        busy.insert(first, {begin, end});
    } else {
        *first = {begin, end};
        busy.erase(first + 1, next);
    }
    last_ = busy.back();
    busy.pop_back();
    return at;
}

void Link::unblock()
{
    ENSURE(blocks_ > 0, "a link must be blocked to be unblocked");
    --blocks_;
}

void Link::release()
{
    ENSURE(is_held(), "a link must be held to be released");
    --odds_->holds;
}

void Link::set_quality(LinkQuality const& own)
{
    ++edition_;
    compose(own);
}

void Link::add_fault(LinkQuality const& own, std::uint32_t number, LinkFault const& fault)
{
    Odds& odds = odds_.get();
    odds.faults.push_back({number, odds.faults_begun++, fault});
    compose(own);
}

void Link::remove_fault(LinkQuality const& own, std::uint32_t number)
{
    ENSURE(odds_, "a fault must be active to be removed");
    std::vector<ActiveFault>& faults = odds_->faults;
    auto const found =
        std::find_if(faults.begin(), faults.end(),
                     [number](ActiveFault const& active) { return active.number == number; });
    ENSURE(found != faults.end(), "a fault must be active to be removed");
    faults.erase(found);
    compose(own);
}

void Link::compose(LinkQuality const& own)
{
    bandwidth_ = own.bandwidth;
    if (!odds_ && own.loss.is_never() && own.duplicate.is_never() && own.reset.is_never())
        return;
    Odds& odds = odds_.get();
    odds.loss = own.loss;
    odds.duplicate = own.duplicate;
    odds.reset = own.reset;
    for (ActiveFault const& active : odds.faults) {
        LinkQuality const& is = active.fault.is;
        if (is.bandwidth != 0)
            bandwidth_ = bandwidth_ == 0 ? is.bandwidth : std::min(bandwidth_, is.bandwidth);
        odds.loss = either(odds.loss, is.loss);
        odds.duplicate = either(odds.duplicate, is.duplicate);
        odds.reset = either(odds.reset, is.reset);
    }
    odds.are_on = !odds.faults.empty() || !odds.loss.is_never() || !odds.duplicate.is_never() ||
                  !odds.reset.is_never();
}

Duration Link::latency(Chance& chance, LinkQuality const& own)
{
    Duration const drawn = own_latency(chance, own);
    return std::max(is_plain() ? drawn : latency_with_faults(chance, drawn), Duration{0});
}

Duration Link::latency_with_faults(Chance& chance, Duration own) const
{
    Duration total = own;
    for (ActiveFault const& active : odds_->faults) {
        // Faults on one link do not share their draws.
        Actor const actor = Actor{active.ordinal} << 32 | pair_;
        if (active.fault.has_latency)
            total += chance.sample(fault_latency_site, actor, active.fault.is.latency);
    }
    return total;
}

bool Link::loses_packet(Chance& chance)
{
    return !is_plain() && chance.happens(packet_loss_site, pair_, odds_->loss);
}

Link::Crossing Link::cross(Chance& chance, TcpRules const& rules, LinkQuality const& own,
                           Instant now, Instant departure, std::uint64_t bytes)
{
    if (!is_plain())
        return cross_against_odds(chance, rules, own, now, departure, bytes);
    Crossing crossing;
    crossing.left = leave(now, departure, bytes);
    crossing.arrival = crossing.left + latency(chance, own);
    return crossing;
}

Link::Crossing Link::cross_against_odds(Chance& chance, TcpRules const& rules,
                                        LinkQuality const& own, Instant now, Instant departure,
                                        std::uint64_t bytes)
{
    Odds const& odds = *odds_;
    Crossing crossing;
    crossing.left = departure;
    if (bytes != 0 && chance.happens(reset_site, pair_, odds.reset))
        crossing.fate = Crossing::Fate::resets;
    if (bandwidth_ != 0 && bytes != 0) {
        bool const twice = chance.happens(duplicate_site, pair_, odds.duplicate);
        Duration const length = sending_time(twice ? 2 * bytes : bytes, bandwidth_);
        crossing.left = wire_.reserve(now, departure, length);
    }
    for (int retransmissions = 0; chance.happens(loss_site, pair_, odds.loss); ++retransmissions) {
        crossing.left = crossing.left + rules.retransmit_after(retransmissions);
        if (retransmissions == rules.retransmissions_max) {
            crossing.fate = Crossing::Fate::given_up;
            crossing.arrival = crossing.left;
            return crossing;
        }
    }
    crossing.arrival = crossing.left + latency(chance, own);
    return crossing;
}

}  // namespace odradek::sim
