#include "sim/random/chance.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

#include "sim/ensure.h"

namespace odradek::sim {
namespace {

constexpr unsigned place_bits_at_first = 4;
constexpr std::uint64_t factorial_max = 20;  // 20! is the largest below 2^63.

constexpr std::uint64_t factorial(std::uint64_t n) { return n < 2 ? 1 : n * factorial(n - 1); }

}  // namespace

Chance::Chance(std::uint64_t seed)
    : seed_(seed),
      start_(Words::at(seed, 0)),
      askers_(std::size_t{1} << place_bits_at_first),
      shift_(64 - place_bits_at_first)
{
}

std::uint64_t Chance::word(std::uint64_t seed, Site site, Actor actor, std::uint64_t ordinal)
{
    return Words(Words::at(Chance(seed).start_of(site, actor), ordinal)).next();
}

Chance::Asker& Chance::add_asker(Site site, Actor actor)
{
    if ((askers_count_ + 1) * 4 > askers_.size())
        grow();
    ++askers_count_;
    std::uint64_t const key = key_of(site, actor);
    return askers_[place_of(key)] = {key, Words(start_of(site, actor))};
}

Chance::Seated& Chance::take_seat(Seat seat, Site site, Actor actor)
{
    while (seated_.size() <= seat.value)
        seated_.add();
    Seated& self = seated_[seat.value];
    if (self.key == nobody)
        self = {{key_of(site, actor), Words(start_of(site, actor))}};
    ENSURE(self.key == key_of(site, actor),
           "a cached random stream must belong to a single actor and site");
    return self;
}

std::int64_t Chance::sample_afresh(Seat seat, Site const& site, Actor actor,
                                   Distribution const& distribution, std::uint32_t edition)
{
    if (seat == Seat{})
        return sample_int(site, actor, distribution);
    Seated& self = take_seat(seat, site, actor);
    self.next.fill(unknown);
    self.edition = edition;
    return sample_of(self, site, actor, distribution);
}

// The answer that is due; those behind it are kept.
std::int64_t Chance::sample_ahead(Seated& self, Distribution const& distribution)
{
    auto const kept = [](std::int64_t value) {
        return static_cast<std::uint32_t>(
            std::min<std::uint64_t>(static_cast<std::uint64_t>(value), unknown));
    };
    auto const [answer, second, third, fourth] = distribution.sample_several(self.starts);
    self.next = {kept(second), kept(third), kept(fourth)};
    self.starts.skip();
    return answer;
}

void Chance::grow()
{
    std::vector<Asker> old(askers_.size() * 2);
    old.swap(askers_);
    --shift_;
    for (Asker const& asker : old)
        if (asker.key != nobody)
            askers_[place_of(asker.key)] = asker;
}

std::uint64_t Chance::asked(Site site, Actor actor) const
{
    std::uint64_t const key = key_of(site, actor);
    auto const seated = std::find_if(seated_.begin(), seated_.end(),
                                     [key](Asker const& one) { return one.key == key; });
    Asker const& self = seated != seated_.end() ? *seated : askers_[place_of(key)];
    return self.key != nobody ? self.starts.given_since(start_of(site, actor)) : 0;
}

std::uint64_t Chance::below_with_care(Site const& site, Actor actor, std::uint64_t n)
{
    Asker& self = asker(site, actor);
    auto const drawn = static_cast<std::int64_t>(Words(self.starts.next()).below(n));
    return static_cast<std::uint64_t>(
        taped_ ? settle(site, actor, self, drawn, 0, static_cast<std::int64_t>(n - 1)) : drawn);
}

bool Chance::happens(Site site, Actor actor, Ratio probability)
{
    ENSURE(probability.denominator >= 1, "a probability must have a positive denominator");
    if (probability.is_never())
        return false;
    if (probability.is_always())
        return true;
    Asker& self = asker(site, actor);
    Words words(self.starts.next());
    bool const drawn = words.below(probability.denominator) < probability.numerator;
    return taped_ ? settle(site, actor, self, drawn, 0, 1) != 0 : drawn;
}

std::int64_t Chance::sample_int(Site site, Actor actor, Distribution const& distribution)
{
    if (distribution.is_constant())
        return distribution.lowest();
    return sample_of(asker(site, actor), site, actor, distribution);
}

Chance::Order Chance::draw_order(Site site, Actor actor, std::uint64_t count)
{
    bool const by_rank = count <= factorial_max;
    std::uint64_t const orders = by_rank ? factorial(count) : std::uint64_t{1} << 63;
    std::uint64_t const rank = below(site, actor, orders);
    return {rank, by_rank, Words(rank)};
}

std::uint64_t Chance::Order::next(std::uint64_t left)
{
    if (!by_rank)
        return rank == 0 ? 0 : words.below(left);
    std::uint64_t const index = rank % left;
    rank /= left;
    return index;
}

namespace {

template <class Entry>
auto order_of(Entry const& entry)
{
    return std::tuple(entry.site, entry.actor, entry.ordinal);
}

}  // namespace

// The final value of a decision while recording or overriding.
std::int64_t Chance::settle(Site site, Actor actor, Asker const& self, std::int64_t drawn,
                            std::int64_t lowest, std::int64_t highest)
{
    std::uint64_t const ordinal = self.starts.given_since(start_of(site, actor)) - 1;
    std::tuple const wanted(site.key, actor, ordinal);
    auto const found = std::lower_bound(
        overrides_.begin(), overrides_.end(), wanted,
        [](Override const& entry, auto const& key) { return order_of(entry) < key; });
    std::int64_t value = drawn;
    if (found != overrides_.end() && order_of(*found) == wanted) {
        value = found->value;
        if (value < lowest || value > highest)
            throw BadTape(fmt::format("the tape has value {} for {} (actor {}, ordinal {}), but "
                                      "the valid range is {} to {}",
                                      value, site.name, actor, ordinal, lowest, highest));
    }
    if (recording_)
        recorded_.push_back({site, actor, ordinal, value});
    return value;
}

void Chance::record(bool on)
{
    recording_ = on;
    taped_ = recording_ || !overrides_.empty();
}

void Chance::override(Decision const& decision)
{
    Override fresh{decision.site.key, decision.actor, decision.ordinal, decision.value,
                   std::string(decision.site.name)};
    auto const at = std::lower_bound(
        overrides_.begin(), overrides_.end(), fresh,
        [](Override const& a, Override const& b) { return order_of(a) < order_of(b); });
    if (at != overrides_.end() && order_of(*at) == order_of(fresh))
        *at = std::move(fresh);
    else
        overrides_.insert(at, std::move(fresh));
    taped_ = true;
}

void Chance::clear_overrides()
{
    overrides_.clear();
    taped_ = recording_;
}

std::vector<Decision> Chance::unmet() const
{
    std::vector<Decision> result;
    for (Override const& entry : overrides_) {
        Site const site(entry.name);
        if (entry.ordinal >= asked(site, entry.actor))
            result.push_back({site, entry.actor, entry.ordinal, entry.value});
    }
    return result;
}

}  // namespace odradek::sim
