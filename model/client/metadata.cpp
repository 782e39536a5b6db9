#include "model/client/metadata.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/clients.h"
#include "model/base/protocol/transaction_state.h"
#include "model/base/words/client.h"

namespace odradek::kafka {

namespace {
constexpr sim::Site least_loaded_site("client.least-loaded-node");
constexpr sim::Site metadata_backoff_site("client.metadata-backoff");
}  // namespace

Metadata::Metadata(Config config, std::vector<std::string> topics, std::vector<NodeId> bootstrap)
    : config_(config),
      topics_(std::move(topics)),
      bootstrap_(std::move(bootstrap)),
      view_(bootstrap_)
{
    if (config_.keeps_replicas)
        view_.keep_replicas();
}

Instant Metadata::next_update() const
{
    Instant const expires = wanted_ ? Instant{} : last_success_ + config_.max_age;
    return std::max(expires, not_before_);
}

std::optional<NodeId> Metadata::least_loaded(Env const& env, NetworkClient const& network) const
{
    std::vector<NodeId> const& nodes = view_.nodes();
    if (nodes.empty())
        return std::nullopt;
    // Draws only when there is a choice that will be acted upon, so that asking twice changes
    // nothing.
    std::vector<NodeId> best;
    bool connecting = false;
    for (NodeId const node : nodes) {
        connecting = connecting || network.connecting(node);
        if (!network.ready(node))
            continue;
        if (!best.empty() && network.in_flight(node) < network.in_flight(best.front()))
            best.clear();
        if (best.empty() || network.in_flight(node) == network.in_flight(best.front()))
            best.push_back(node);
    }
    if (best.empty() && connecting) {
        for (NodeId const node : nodes)
            if (network.connecting(node))
                return node;
    }
    if (best.empty())
        for (NodeId const node : nodes) {
            if (!network.can_connect(env, node))
                continue;
            if (!best.empty() && network.last_attempt(node) < network.last_attempt(best.front()))
                best.clear();
            if (best.empty() || network.last_attempt(node) == network.last_attempt(best.front()))
                best.push_back(node);
        }
    if (best.empty())
        return std::nullopt;
    return best[env.below(least_loaded_site, best.size())];
}

void Metadata::maybe_update(Env const& env, NetworkClient& network, Out& out)
{
    if (under_way_)
        return;
    Instant const due = next_update();
    if (env.now < due) {
        if (due != armed_ && due != Instant::never()) {
            armed_ = due;
            out.arm(timer(config_.timer), due - env.now);
        }
        return;
    }
    if (asks_since_ == Instant::never())
        asks_since_ = env.now;
    if (must_start_over(env)) {
        out.note(words::StartsOver{env.now - asks_since_});
        view_.rebootstrap(bootstrap_);
        has_rebootstrapped_ = true;
        asks_since_ = env.now;
    }
    std::optional<NodeId> node = least_loaded(env, network);
    if (!node && config_.rebootstrap) {
        bool any_open = false;
        for (NodeId const known : view_.nodes())
            any_open = any_open || network.open(known);
        if (!any_open && !has_rebootstrapped_) {
            if (updates_ != 0)
                out.note(words::StartsOver{});
            view_.rebootstrap(bootstrap_);
            has_rebootstrapped_ = true;
            asks_since_ = env.now;
            node = least_loaded(env, network);
        }
    }
    if (!node)
        return;  // All are in backoff: the network client's timer comes when that ends.
    if (network.ready(*node)) {
        if (!wanted_)
            without_progress_ = 0;  // Only of age.
        network.send(
            env, *node,
            MetadataRequest{topics_, {config_.wants_features}, {config_.all_topics}, {creates()}},
            cookie, out);
        under_way_ = true;
        return;
    }
    // One attempt at a time: do not knock at the next door while the first has not answered.
    for (NodeId const known : view_.nodes())
        if (network.connecting(known))
            return;
    network.make_ready(env, *node, out);
}

bool Metadata::must_start_over(Env const& env) const
{
    return config_.rebootstrap && config_.rebootstrap_trigger != Duration::forever() &&
           env.now - asks_since_ > config_.rebootstrap_trigger;
}

// allowAutoTopicCreation
std::vector<std::string> Metadata::creates() const
{
    std::vector<std::string> names;
    for (TopicsByAsking::Topic const& topic : config_.creates.unseen)
        if (topic.is_allowed)
            names.push_back(topic.name);
    if (config_.creates.once_seen)
        for (ClusterView::Topic const& topic : view_.topics())
            if (topic.partitions.empty())
                names.push_back(topic.name);
    return names;
}

void Metadata::add_topics(std::vector<std::string> const& topics)
{
    for (std::string const& topic : topics)
        if (std::find(topics_.begin(), topics_.end(), topic) == topics_.end()) {
            topics_.push_back(topic);
            wanted_ = true;
        }
}

void Metadata::use_topic(std::string const& topic)
{
    if (std::ranges::contains(topics_, topic))
        return;
    topics_.push_back(topic);
    auto& unseen = config_.creates.unseen;
    if (!std::ranges::contains(unseen, topic, &TopicsByAsking::Topic::name))
        unseen.push_back({topic, config_.creates.others});
    wanted_ = true;
    has_unasked_topic_ = under_way_;
    not_before_ = {};
}

void Metadata::on_response(Env const& env, MetadataResponse const& response, Out& out)
{
    under_way_ = false;
    if (config_.all_topics)
        view_.forget_others(response);
    if (response.brokers.empty()) {
        // A broker that is starting may know of nobody yet.
        ++failures_;
        refreshed(env);
        return;
    }
    failures_ = 0;
    wanted_ = false;
    has_rebootstrapped_ = false;
    ++updates_;
    ++without_progress_;
    last_success_ = env.now;
    asks_since_ = Instant::never();
    // Kafka's clients learn features from ApiVersions, and therefore only when they connect.
    if (!std::exchange(knows_features_, true))
        transaction_version_ = static_cast<TransactionVersion>(response.transaction_version.value);
    ClusterView::Update const update = view_.update(response);
    if (update.progress)
        without_progress_ = 0;
    if (update.incomplete)
        wanted_ = true;
    refreshed(env);
    if (std::exchange(has_unasked_topic_, false)) {
        wanted_ = true;
        not_before_ = {};
    }
    out.observe(MetadataRefreshed{config_.client});
}

void Metadata::on_disconnected(Env const& env, bool asked)
{
    if (asked) {
        under_way_ = false;
        ++failures_;
        refreshed(env);
    } else if (update_due(env.now)) {
        // Kafka draws the backoff at every check. After a longer draw, this failure does not count,
        // and the next node is tried soon. So all nodes can be in backoff, causing a rebootstrap.
        not_before_ = last_attempt_ + backoff(env);
        if (update_due(env.now)) {
            ++failures_;
            refreshed(env);
        }
    }
    wanted_ = true;  // What is known may be why the connection broke.
    knows_features_ = false;
}

void Metadata::refreshed(Env const& env)
{
    if (failures_ != 0)  // Metadata.failedUpdate
        without_progress_ = 0;
    last_attempt_ = env.now;
    // When the wait ends, Kafka draws again, and goes on waiting if that backoff is longer.
    Duration wait = backoff(env);
    for (Duration next = backoff(env); next > wait; next = backoff(env))
        wait = next;
    not_before_ = env.now + wait;
}

// How long to wait after a response or a failure. Without failures and with progress that is one
// plain backoff; a refresh because of age does not wait longer than that (KIP-580).
Duration Metadata::backoff(Env const& env) const
{
    return exponential_backoff(env, metadata_backoff_site, config_.retry_backoff,
                               config_.retry_backoff_max,
                               std::max({failures_, without_progress_, 1}) - 1);
}

}  // namespace odradek::kafka
