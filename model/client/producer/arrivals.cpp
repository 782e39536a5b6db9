#include "model/client/producer/arrivals.h"

#include <algorithm>

#include "model/base/protocol/murmur2.h"
#include "model/base/record/record_source.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

constexpr sim::Site gap_site("producer.gap");
constexpr sim::Site key_site("producer.key");
constexpr sim::Site values_site("producer.values");
__extension__ using Wide = __int128;
constexpr sim::Site burst_site("producer.burst");
constexpr std::int64_t unit_mean = std::int64_t{1} << 32;
constexpr std::uint64_t burst_max = 99;
constexpr std::uint64_t keys_remembered = 4096;

std::int64_t scaled(std::uint64_t count, Rate const& rate)
{
    Wide const product = static_cast<Wide>(count) * rate.per.ns;
    return static_cast<std::int64_t>(rate.events == 1 ? product : product / rate.events);
}

}  // namespace

Arrivals::Arrivals(ProducerWorkload const& workload, Instant stop, std::string sender,
                   std::optional<Duration> send_call)
    : computes_(send_call.has_value()),
      send_call_(send_call.value_or(Duration{1'000})),
      arrival_(workload.arrival),
      key_(workload.key),
      stop_(stop),
      topics_(static_cast<std::uint32_t>(std::max<std::size_t>(workload.topics.size(), 1))),
      value_(workload.value),
      binding_(workload.binding),
      sender_(std::move(sender)),
      rate_(workload.rate)
{
    if (workload.records)
        limit_ = static_cast<std::uint64_t>(*workload.records);
    if (key_.gen == KeySpec::Gen::zipf)
        zipf_ = sim::Zipf{key_.cardinality, key_.s_thousandths};
    draws_ = key_.gen != KeySpec::Gen::none || draws_gaps();
    lay({}, rate_);
}

void Arrivals::make_shape(Env const& env)
{
    RecordShape::Description is;
    is.sender = sender_;
    switch (key_.gen) {
    case KeySpec::Gen::none:
        break;
    case KeySpec::Gen::sequence:
        is.keys = RecordShape::Keys::by_number;
        break;
    case KeySpec::Gen::uniform:
    case KeySpec::Gen::zipf:
        is.keys = RecordShape::Keys::drawn;
        break;
    }
    is.cardinality = static_cast<std::uint64_t>(std::max<std::int64_t>(key_.cardinality, 1));
    is.key_prefix = key_.prefix;
    is.text = value_.text;
    is.binding = binding_;
    if (key_.int32)
        is.key_format = RecordShape::KeyFormat::int32;
    switch (value_.gen) {
    case ValueSpec::Gen::sequence:
        is.filling = RecordShape::Filling::sequence;
        break;
    case ValueSpec::Gen::letters:
        is.filling = RecordShape::Filling::letters;
        break;
    case ValueSpec::Gen::random:
        is.filling = RecordShape::Filling::random;
        break;
    case ValueSpec::Gen::text:
        is.filling = RecordShape::Filling::text;
        break;
    }
    is.value_bytes = value_.size.distribution();
    is.tombstones = value_.tombstones.ratio();
    for (auto const& [name, text] : value_.headers)
        is.headers.push_back({name, text});
    if (!is.value_bytes.is_constant() || !is.tombstones.is_never())
        is.seed = env.below(values_site, std::uint64_t{1} << 62);
    alike_ = topics_ == 1 && is.value_bytes.is_constant() && is.tombstones.is_never() &&
             is.filling != RecordShape::Filling::text && is.headers.empty() && !binding_.key;
    shape_ = sim::share<RecordShape>(std::move(is));
}

void Arrivals::lay(Instant base, std::optional<Rate> rate)
{
    rate_ = rate;
    Kind const kind = !rate || !keeps_up_with(*rate) ? Kind::closed_loop
                      : draws_gaps()                 ? Kind::drawn
                                                     : Kind::steady;
    if (!schedule_.empty() && schedule_.back().first == next_)
        schedule_.pop_back();  // Nothing was sent by it.
    Duration const step = kind == Kind::steady && rate->per.ns % rate->events == 0
                              ? Duration{rate->per.ns / rate->events}
                              : Duration{};
    schedule_.push_back({next_, base, kind, rate, step});
}

void Arrivals::begin(Instant at)
{
    if (on_offer_)
        withdraw();
    lay(at, rate_);
    stopped_ = false;
    before_ = at;
    loop_at_ = at;
    Instant due = before_;
    for (std::size_t i = 0; i < drawn_.size(); ++i) {
        due = due + scaled_gap(drawn_[i].gap);
        drawn_[i].due = due;
    }
}

void Arrivals::only_offers()
{
    on_offer_ = true;
    limit_ = next_;
    draws_ = key_.gen != KeySpec::Gen::none;
    lay({}, std::nullopt);
}

void Arrivals::offer_sizes(std::vector<std::int32_t> const& sizes)
{
    if (offered() == 0)
        offered_sizes_.clear();
    offered_sizes_.insert(offered_sizes_.end(), sizes.begin(), sizes.end());
    auto const all_have = [&](std::int64_t size) {
        return std::ranges::count(sizes, size) == std::ssize(sizes);
    };
    if (all_have(shape_->description().value_bytes.lowest()))
        return;
    has_own_sizes_ = true;
    alike_ = false;
    // If the size is steady, the batches can go on sharing one shape.
    if (sizes.front() != null_bytes && all_have(sizes.front())) {
        RecordShape::Description resized = shape_->description();
        resized.value_bytes = SizeSpec::constant(sizes.front()).distribution();
        shape_ = sim::share<RecordShape>(std::move(resized));
    }
}

void Arrivals::offer(Env const& env, std::vector<std::uint64_t> const& keys,
                     std::vector<std::int32_t> const& sizes)
{
    if (!shape_)
        make_shape(env);
    offer_sizes(sizes);
    // A scripted producer's key numbers have no bound.
    if (draws_)
        for (std::uint64_t const input : keys) {
            std::uint64_t const key = input % shape_->description().cardinality;
            drawn_.push({.key_hash = hash_of_key(key), .key = key});
        }
    if (offered() == 0)
        loop_at_ = std::max(loop_at_, env.now);
    *limit_ += keys.size();
}

void Arrivals::only_given_records()
{
    only_offers();
    send_call_ = {};
    shape_ = sim::share<RecordShape>(RecordShape::Description{
        .sender = sender_, .keys = RecordShape::Keys::drawn, .binding = binding_});
}

void Arrivals::offer(Env const& env, std::uint32_t topic, std::int32_t partition,
                     GivenRecord record)
{
    ENSURE(offered() == 0, "an application calls send() after the previous call has returned");
    record.number = next_;
    if (record.key)
        record.key_number =
            key_numbers_.try_emplace(*record.key, key_numbers_.size()).first->second;
    given_place_ = {.topic = topic,
                    .key_hash = record.key ? murmur2(*record.key) & 0x7fffffff : -1,
                    .partition = partition};
    given_ = sim::share<GivenRecord>(std::move(record));
    loop_at_ = env.now;
    ++*limit_;
}

void Arrivals::withdraw()
{
    next_ = *limit_;
    drawn_.clear();
}

void Arrivals::set_rate(Instant now, std::optional<Rate> rate)
{
    Instant const base = rate && !draws_gaps() ? now + Duration{scaled(1, *rate)} : now;
    lay(base, rate);
    before_ = now;
    loop_at_ = now;
    Instant due = before_;
    for (std::size_t i = 0; i < drawn_.size(); ++i) {
        due = due + scaled_gap(drawn_[i].gap);
        drawn_[i].due = due;
    }
}

Arrivals::Overdue Arrivals::overdue(Instant now) const
{
    Schedule const& schedule = schedule_.back();
    if (!has_rate() || (schedule.kind == Kind::drawn && drawn_.empty()))
        return {};
    // A loop with a rate is too slow for that rate.
    Instant const first = schedule.kind == Kind::closed_loop ? uneven_due(schedule, next_) : due(0);
    Duration const wait = std::min(now, stop_) - first;
    if (wait <= Duration{})
        return {};
    auto const records = static_cast<std::uint64_t>(static_cast<Wide>(wait.ns - 1) * rate_->events /
                                                    rate_->per.ns) +
                         1;
    return {limit_ ? std::min(records, *limit_ - next_) : records, wait};
}

// Of its text, as the partitioner has it.
std::int32_t Arrivals::hash_of_key(std::uint64_t key)
{
    auto const hash = [&] { return murmur2(shape_->key_text(key)) & 0x7fffffff; };
    if (key >= keys_remembered)
        return hash();
    if (key_hashes_.size() <= key)
        key_hashes_.resize(key + 1, -1);
    std::int32_t& known = key_hashes_[key];
    if (known < 0)
        known = hash();
    return known;
}

Duration Arrivals::scaled_gap(std::uint64_t gap) const
{
    if (!rate_)
        return {};
    Wide const product = static_cast<Wide>(gap) * rate_->per.ns;
    Wide const of_all = product / unit_mean;
    // A wide division is a call.
    return {of_all <= INT64_MAX ? static_cast<std::int64_t>(of_all) / rate_->events
                                : static_cast<std::int64_t>(of_all / rate_->events)};
}

std::uint64_t Arrivals::draw_gap(Env const& env)
{
    if (burst_ > 0) {
        --burst_;
        return 0;
    }
    static sim::Distribution const gaps = sim::Exponential{unit_mean};
    auto const gap =
        static_cast<std::uint64_t>(env.chance->sample_int(gap_site, env.self.value, gaps));
    if (arrival_ != Arrival::bursty)
        return gap;
    // As long as its records would have taken one by one.
    burst_ = env.below(burst_site, burst_max);
    return gap * (burst_ + 1);
}

void Arrivals::draw(Env const& env)
{
    Drawn drawn;
    std::uint64_t const number = next_ + drawn_.size();
    if (draws_gaps()) {
        drawn.gap = draw_gap(env);
        drawn.due = (drawn_.empty() ? before_ : drawn_.back().due) + scaled_gap(drawn.gap);
    }
    std::uint64_t key = 0;
    auto const cardinality =
        static_cast<std::uint64_t>(std::max<std::int64_t>(key_.cardinality, 1));
    switch (key_.gen) {
    case KeySpec::Gen::none:
        break;
    case KeySpec::Gen::sequence:
        key = number % cardinality;
        break;
    case KeySpec::Gen::uniform:
        key = env.below(key_site, cardinality);
        break;
    case KeySpec::Gen::zipf:
        key = static_cast<std::uint64_t>(env.chance->sample_int(key_site, env.self.value, zipf_));
        break;
    }
    drawn.key = key;
    if (keyed() && !(binding_.source && binding_.source->omits_key(number)))
        drawn.key_hash = hash_of_key(key);
    drawn_.push(drawn);
}

bool Arrivals::has_only_keyed_records() const
{
    return keyed() && !(binding_.source && binding_.source->has_mixed_keys());
}

Instant Arrivals::uneven_due(Schedule const& schedule, std::uint64_t number) const
{
    return schedule.base + Duration{scaled(number - schedule.first, *schedule.rate)};
}

bool Arrivals::peek(Env const& env, std::size_t ahead, Record& record)
{
    std::uint64_t const number = next_ + ahead;
    if (stopped_ || (limit_ && number >= *limit_))
        return false;
    if (!shape_)
        make_shape(env);
    if (draws_)
        while (drawn_.size() <= ahead)
            draw(env);
    Instant const at = due(ahead);
    if (at >= stop_)
        return false;
    if (given_) {
        record = given_place_;
        record.number = number;
        record.due = at;
        record.key = given_->key_number;
        record.given = given_.get();
        measure(record);
        return true;
    }
    record.number = number;
    record.due = at;
    record.topic = topics_ == 1 ? 0 : static_cast<std::uint32_t>(number % topics_);
    record.key_hash = draws_ ? drawn_[ahead].key_hash : -1;
    record.key = draws_ ? drawn_[ahead].key : 0;
    if (alike_ && measured_.own_bytes != 0) {
        record.value_bytes = measured_.value_bytes;
        record.own_bytes = measured_.own_bytes;
        record.batch_bound = measured_.batch_bound;
        return true;
    }
    record.value_bytes = shape_->value_bytes(number);
    if (has_own_sizes_ && record.value_bytes != null_bytes)
        record.value_bytes = offered_sizes_[offered_sizes_.size() - (*limit_ - number)];
    measure(record);
    return true;
}

void Arrivals::measure(Record& record) const
{
    GivenRecord const* const given = record.given;
    if (given != nullptr)
        record.value_bytes = given->value_bytes();
    std::uint32_t const header_bytes =
        given != nullptr ? given->header_bytes() : shape_->header_bytes(record.number);
    if (measured_.value_bytes != record.value_bytes || measured_.header_bytes != header_bytes ||
        binding_.key || given != nullptr) {
        std::int32_t const key_bytes =
            given != nullptr ? given->key_bytes() : shape_->key_bytes(record.number);
        measured_ = {record.value_bytes, header_bytes,
                     1 + field_bytes(key_bytes) + field_bytes(record.value_bytes) + header_bytes,
                     single_record_batch_bound(key_bytes, record.value_bytes, header_bytes)};
    }
    record.own_bytes = measured_.own_bytes;
    record.batch_bound = measured_.batch_bound;
}

void Arrivals::take()
{
    before_ = due(0);
    loop_at_ = loop_at_ + send_call_;
    if (!drawn_.empty())
        drawn_.pop();
    ++next_;
}

Arrivals::Run Arrivals::run_alike(std::size_t ahead, std::uint64_t most) const
{
    Schedule const& schedule = schedule_.back();
    Duration const step = schedule.kind == Kind::closed_loop ? send_call_ : schedule.step;
    std::uint64_t const number = next_ + ahead;
    constexpr Duration longest_step{1'000'000'000};  // No product of it overflows.
    if (!alike_ || stopped_ || draws_ || step <= Duration{} || step > longest_step ||
        (limit_ && number + 1 >= *limit_))
        return {};
    Run run{limit_ ? std::min(most, *limit_ - 1 - number) : most, due(ahead), step};
    run.cut(stop_);
    return run;
}

void Arrivals::take(Run const& run)
{
    before_ = run.last();
    loop_at_ =
        std::max(std::max(loop_at_, run.first) + send_call_ * static_cast<std::int64_t>(run.count),
                 run.last() + send_call_);
    next_ += run.count;
}

void Arrivals::cut_to_one_size(Run& run, std::int32_t offset_delta, std::int64_t base_ms,
                               Duration to_wall)
{
    // Where the varint of a delta takes one more byte.
    auto const longer_from = [](std::int64_t delta) {
        return std::int64_t{64} << 7 * (delta_bytes(delta) - 1);
    };
    std::int64_t const delta_ms = (run.first + to_wall).ms() - base_ms;
    if (delta_ms < 0 || delta_ms > INT32_MAX || base_ms < 0)
        return run.cut(0);  // Its clock was set.
    run.cut(static_cast<std::uint64_t>(longer_from(offset_delta) - offset_delta));
    run.cut(
        Instant{(base_ms + std::min<std::int64_t>(longer_from(delta_ms), INT32_MAX)) * 1'000'000} -
        to_wall);
}

Arrivals::Run Arrivals::run_of(std::uint64_t number, std::uint64_t count,
                               std::vector<ArrivalRun> const& runs) const
{
    Schedule const& schedule = schedule_of(number + count - 1);
    if (schedule.first > number || given_)
        return {};
    if (schedule.kind == Kind::closed_loop && runs.size() == 1)
        return {count, due_of(number, runs), send_call_};
    if (schedule.step != Duration{})
        return {count, steady_due(schedule, number), schedule.step};
    return {};
}

Arrivals::Schedule const& Arrivals::schedule_of(std::uint64_t number) const
{
    auto it = schedule_.rbegin();
    while (it->first > number && it + 1 != schedule_.rend())
        ++it;
    return *it;
}

void Arrivals::remember(Record const& record, std::vector<ArrivalRun>& runs) const
{
    Schedule const& schedule = schedule_of(record.number);
    if (schedule.kind == Kind::steady)
        return;
    if (schedule.kind == Kind::closed_loop && !runs.empty()) {
        ArrivalRun const& last = runs.back();
        auto const steps = static_cast<std::int64_t>(record.number - last.number);
        if (last.number >= schedule.first && last.at + send_call_ * steps == record.due)
            return;
    }
    runs.push_back({record.number, record.due});
}

Instant Arrivals::due_of(std::uint64_t number, std::vector<ArrivalRun> const& runs) const
{
    Schedule const& schedule = schedule_of(number);
    if (schedule.kind == Kind::steady)
        return steady_due(schedule, number);
    auto const after =
        std::upper_bound(runs.begin(), runs.end(), number,
                         [](std::uint64_t n, ArrivalRun const& run) { return n < run.number; });
    ENSURE(after != runs.begin(), "a record's arrival is remembered");
    ArrivalRun const& run = *(after - 1);
    return schedule.kind == Kind::drawn
               ? run.at
               : run.at + send_call_ * static_cast<std::int64_t>(number - run.number);
}

}  // namespace odradek::kafka
