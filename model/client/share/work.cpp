#include "model/client/share/work.h"

#include <algorithm>

#include "sim/random/words.h"

namespace odradek::kafka::share_client {

namespace {

bool is_waiting(ShareAction action)
{
    return action == ShareAction::hold || action == ShareAction::renew;
}

AcknowledgeType acknowledge_type_of(ShareAction action)
{
    return action == ShareAction::release  ? AcknowledgeType::release
           : action == ShareAction::reject ? AcknowledgeType::reject
           : action == ShareAction::renew  ? AcknowledgeType::renew
                                           : AcknowledgeType::accept;
}

}  // namespace

void ShareWork::set_processing(std::optional<DurationSpec> const& processing, bool per_record)
{
    processing_time_ = processing ? processing->distribution().at_least(0) : sim::Distribution{};
    per_record_ = per_record;
}

bool ShareWork::matches(Context const& context, std::size_t index, RecordRange const& record)
{
    ShareRule const& rule = context.spec().rules[index];
    TopicPartition const id = record.partition;
    Duration const time = context.env.now - Instant{};
    if (!rule.offsets.contains(record.first.value) || (record.first.value + 1) % rule.every != 0 ||
        !rule.delivery_count.contains(record.delivery_count) || time < rule.from ||
        (rule.until && time >= *rule.until) || (rule.partition && rule.partition != id.partition) ||
        (rule.member && rule.member != context.setup.member) ||
        (!rule.topic.empty() && rule.topic != context.metadata.view().topic_name(id.topic)))
        return false;
    // A hash instead of a draw, so that all members agree on the poison records.
    std::uint64_t hash = sim::Words::at(context.env.chance->seed(), index);
    hash = sim::Words::at(hash, static_cast<std::uint64_t>(id.partition));
    hash = sim::Words::at(hash, static_cast<std::uint64_t>(record.first.value));
    if (rule.per_delivery)
        hash = sim::Words::at(hash, static_cast<std::uint64_t>(record.delivery_count));
    return static_cast<std::int64_t>(hash % 1'000'000'000) < rule.probability.ppb;
}

// Fills `tasks_`. Returns the number of records up to and including the first one that crashes or
// closes the application, or else of all records.
std::int64_t ShareWork::plan(Context const& context, RecordRanges const& records)
{
    std::vector<ShareRule> const& rules = context.spec().rules;
    std::int64_t count = 0;
    for (RecordRange const& range : records)
        for (RecordRange part = range; part.first <= range.last; part.first = part.last + 1) {
            part.last = rules.empty() ? range.last : part.first;
            count += part.size();
            std::size_t rule = 0;
            while (rule < rules.size() && !matches(context, rule, part))
                ++rule;
            ShareAction const action =
                rule < rules.size() ? rules[rule].action : ShareAction::accept;
            if (part.first != range.first && tasks_.back().rule == rule)
                tasks_.back().range.last = part.last;
            else
                tasks_.push_back({part, rule, action});
            if (action == ShareAction::crash || action == ShareAction::close)
                return count;
        }
    return count;
}

void ShareWork::begin(Context const& context, RecordRanges const& records)
{
    static constexpr sim::Site site("share-consumer.processing");
    Env const& env = context.env;
    tasks_.clear();
    processed_.clear();
    processing_ = true;
    std::int64_t const count = plan(context, records);
    processed_at_ = env.now;
    for (std::int64_t left = per_record_ ? count : 1; left > 0; --left)
        processed_at_ = processed_at_ + env.chance->sample(site, env.self.value, processing_time_);
    renew_at_ = processed_at_ + context.spec().renew_interval;
    for (Task& task : tasks_)
        if (is_waiting(task.action)) {
            std::optional<Duration> const lasts = context.spec().rules[task.rule].lasts;
            task.due = lasts ? processed_at_ + *lasts : context.setup.settle;
        }
}

ShareWork::Outcome ShareWork::advance(Context const& context, RecordRanges& acknowledged)
{
    Instant const now = context.env.now;
    auto const acknowledge = [&](RecordRange const& range) {
        context.report(ShareConsumerEvent::Kind::acknowledged, range);
        acknowledged.push_back(range);
    };
    processing_ = false;
    bool const renews = now >= renew_at_;
    if (renews)
        renew_at_ = now + context.spec().renew_interval;
    for (Task task : std::exchange(tasks_, {})) {
        if (is_waiting(task.action) && now >= task.due)
            task.action = context.spec().rules[task.rule].then;
        task.range.type = acknowledge_type_of(task.action);
        if (task.action == ShareAction::close)
            return Outcome::close;
        if (task.action == ShareAction::crash) {
            task.range.last = task.range.first;
            context.report(ShareConsumerEvent::Kind::crashed, task.range);
            return Outcome::crash;
        }
        if (is_waiting(task.action)) {
            tasks_.push_back(task);
            if (task.action == ShareAction::renew && renews)
                acknowledge(task.range);
        } else if (context.config().share_explicit_acknowledgement) {
            acknowledge(task.range);
        } else {
            processed_.push_back(task.range);
        }
    }
    return tasks_.empty() ? Outcome::finished : Outcome::waiting;
}

void ShareWork::accept_implicitly(Context const& context, RecordRanges& acknowledged)
{
    for (RecordRange const& range : std::exchange(processed_, {})) {
        context.report(ShareConsumerEvent::Kind::acknowledged, range);
        acknowledged.push_back(range);
    }
}

void ShareWork::abandon(RecordRanges const& records)
{
    for (RecordRange const& range : records)
        std::erase_if(tasks_, [&](Task const& task) {
            return task.range.partition == range.partition && task.range.first == range.first;
        });
}

Instant ShareWork::next_step() const
{
    if (processing_ || tasks_.empty())
        return processed_at_;
    Instant next = Instant::never();
    for (Task const& task : tasks_)
        next = std::min({next, task.due, task.action == ShareAction::renew ? renew_at_ : next});
    return next;
}

bool ShareWork::is_holding() const
{
    return std::any_of(tasks_.begin(), tasks_.end(),
                       [](Task const& task) { return task.action == ShareAction::hold; });
}

}  // namespace odradek::kafka::share_client
