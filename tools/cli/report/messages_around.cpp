#include "tools/cli/report/messages_around.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

namespace odradek::report {

namespace {

constexpr sim::Duration window_before{50'000'000};
constexpr sim::Duration window_after{100'000'000};
constexpr std::size_t max_report_messages = 6000;
constexpr std::size_t max_window_messages = 400;
constexpr std::uint8_t min_window_importance = 2;  // Lesser steps open no window.

std::optional<RecordedMessage> message_in(kafka::Cluster const& cluster, sim::Instant sent)
{
    sim::Happening const& last = cluster.last();
    if (!last.to_process || !last.is_message)
        return std::nullopt;
    return RecordedMessage{sent, cluster.now(), last.sender.value, last.node.value,
                           last.message_name};
}

}  // namespace

void MessagesAround::observe(kafka::Cluster const& cluster, sim::Instant sent,
                             std::uint8_t importance)
{
    sim::Instant const now = cluster.now();
    if (importance >= min_window_importance) {
        if (!windows_.empty() && now <= windows_.back().to) {
            windows_.back().importance = std::max(windows_.back().importance, importance);
        } else {
            while (!recent_.empty() && recent_.front().received + window_before < now)
                recent_.pop_front();
            sim::Instant const from =
                now - sim::Instant{} < window_before ? sim::Instant{} : now - window_before;
            windows_.push_back({from, now, importance, {recent_.begin(), recent_.end()}});
            recent_.clear();
        }
        windows_.back().to = now + window_after;
    }
    std::optional<RecordedMessage> message = message_in(cluster, sent);
    if (!message)
        return;
    if (!windows_.empty() && now <= windows_.back().to) {
        Window& window = windows_.back();
        window.messages.push_back(std::move(*message));
        if (window.messages.size() >= max_window_messages)
            window.to = now;
        return;
    }
    recent_.push_back(std::move(*message));
    while (recent_.front().received + window_before < now)
        recent_.pop_front();
}

void MessagesAround::finish(RecordedRun& run) &&
{
    std::vector<std::size_t> order;
    for (std::size_t i = 0; i < windows_.size(); ++i)
        order.push_back(i);
    std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
        return windows_[a].importance > windows_[b].importance;
    });
    std::size_t count = 0;
    std::size_t kept = 0;
    while (kept < order.size() &&
           (count += windows_[order[kept]].messages.size()) <= max_report_messages)
        ++kept;
    order.resize(kept);
    std::sort(order.begin(), order.end());
    for (std::size_t const i : order) {
        Window& window = windows_[i];
        run.message_windows.push_back({window.from, std::min(window.to, run.end)});
        run.messages.insert(run.messages.end(), window.messages.begin(), window.messages.end());
    }
}

}  // namespace odradek::report
