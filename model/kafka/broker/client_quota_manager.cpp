#include "model/kafka/broker/client_quota_manager.h"

#include <algorithm>
#include <limits>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "model/base/config/values.h"
#include "model/base/messages/fetch.h"
#include "model/base/messages/produce.h"
#include "model/base/messages/share_fetch.h"
#include "model/base/observations/clients.h"
#include "model/base/protocol/client_quota_entity.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/changes.h"
#include "model/base/switches/rules/open.h"
#include "model/base/words/broker.h"
#include "sim/wide.h"

namespace odradek::kafka {

namespace {

using sim::Wide;

constexpr std::array<std::string_view, 3> quota_keys{"producer_byte_rate", "consumer_byte_rate",
                                                     "request_percentage"};
constexpr std::size_t not_found = std::numeric_limits<std::size_t>::max();

constexpr unsigned client_id_level = 1;
constexpr unsigned user_level = 2;
constexpr unsigned user_and_client_id_level = 4;

unsigned quota_level(std::string_view resource)
{
    ClientQuotaEntity const entity = quota_entity_of(resource);
    return entity.user.empty()        ? client_id_level
           : entity.client_id.empty() ? user_level
                                      : user_and_client_id_level;
}

// The matching entities in order of precedence (DefaultQuotaCallback.quotaMetricTags).
std::array<ClientQuotaEntity, 8> entities_of(std::string const& user, std::string const& client_id)
{
    std::string const other{default_quota_entity};
    return {{{user, client_id},
             {user, other},
             {user, {}},
             {other, client_id},
             {other, other},
             {other, {}},
             {{}, client_id},
             {{}, other}}};
}

// One percent is a hundredth of a thread's time.
std::int64_t per_second_of(std::string_view key, std::string const& value)
{
    constexpr std::int64_t ns_of_percent = 10'000'000;
    sim::Ratio const ratio = to_ratio(value);
    Wide const amount = Wide{static_cast<std::int64_t>(ratio.numerator)} *
                        (key == "request_percentage" ? ns_of_percent : 1) /
                        static_cast<std::int64_t>(ratio.denominator);
    return static_cast<std::int64_t>(
        std::clamp(amount, Wide{1}, Wide{std::numeric_limits<std::int64_t>::max()}));
}

// FetchContext.getThrottledResponse
void strip_fetched_records(FetchResponse& response)
{
    for (FetchPartitionResponse& partition : response.partitions) {
        partition.batches.clear();
        partition.partial_batch = {};
        partition.aborted_transactions.value.clear();
    }
}

}  // namespace

ClientQuotaManager::ClientQuotaManager(BrokerId broker, BrokerConfig const& config,
                                       sim::Ref<ClientDirectory> clients,
                                       ProtocolSwitches const& switches)
    : broker_(broker),
      samples_(config.quota_window_num),
      sample_(config.quota_window_size),
      clients_(std::move(clients)),
      uses_token_bucket_(proposed_fix(switches[rule::shared_quota_is_owed])),
      removal_stops_metering_(switches[rule::quota_removal_stops_metering])
{
}

void ClientQuotaManager::meter_all_types(std::string_view entity)
{
    for (unsigned& levels : levels_)
        levels |= quota_level(entity);
}

void ClientQuotaManager::configure(MetadataImage const& image)
{
    if (!clients_)
        return;
    for (std::size_t type = 0; type < types; ++type) {
        limits_[type].clear();
        for (std::string const& entity : image.configured_quotas()) {
            ConfigMap const& config = image.configs(entity);
            if (auto const at = config.find(quota_keys[type]); at != config.end())
                limits_[type].emplace(entity, per_second_of(at->first, at->second));
        }
        if (removal_stops_metering_)
            levels_[type] = 0;
        for (auto const& [entity, limit] : limits_[type])
            levels_[type] |= quota_level(entity);
        enabled_ = enabled_ || levels_[type] != 0;
    }
    sensor_indexes_.assign(clients_->clients.size() * types, not_found);
}

// -- Sensors --------------------------------------------------------------------------------------

void ClientQuotaManager::identify(RequestId request, std::string const& user,
                                  std::string const& client_id)
{
    bool const continues_call = identified_ && identified_->request == request;
    Sender& sender = sim::own(identified_);
    sender.request = request;
    sender.user = user;
    sender.client_id = client_id;
    sender.continues_call = continues_call;
}

// Clients can use any number of client IDs. Unlike Kafka, which waits for an hour, this
// removes a sensor soon after its last sample has expired.
void ClientQuotaManager::expire_sensors(Env const& env)
{
    auto const is_idle = [&](Sensor const& sensor) {
        return env.now - std::max(sensor.last_used, sensor.paid_until) > window() * 2;
    };
    if (std::erase_if(sensors_, is_idle) != 0)
        sensor_indexes_.assign(sensor_indexes_.size(), not_found);
}

ClientQuotaManager::Sensor& ClientQuotaManager::sensor_of(MeteredRequest const& metered, Type type)
{
    if (metered.sender)
        return sensors_[find_or_add_sensor(metered.sender->user, metered.sender->client_id, type)];
    std::size_t const client = clients_->number_of(metered.request.client);
    std::size_t& found = sensor_indexes_[client * types + static_cast<std::size_t>(type)];
    if (found == not_found) {
        ClientDirectory::Client const& identity = clients_->clients[client];
        found = find_or_add_sensor(
            identity.user, type == Type::produce ? identity.producer : identity.consumer, type);
    }
    return sensors_[found];
}

std::size_t ClientQuotaManager::find_or_add_sensor(std::string const& user,
                                                   std::string const& client_id, Type type)
{
    auto const number = static_cast<std::size_t>(type);
    // A client without a quota is metered at the only level in use, or else by client id.
    ClientQuotaEntity metered_entity{{}, client_id};
    if (levels_[number] == user_level)
        metered_entity = {user, {}};
    else if (levels_[number] == user_and_client_id_level)
        metered_entity = {user, client_id};
    std::int64_t limit = unlimited;
    for (ClientQuotaEntity const& entity : entities_of(user, client_id))
        if (auto const at = limits_[number].find(resource_of(entity));
            at != limits_[number].end()) {
            metered_entity = {entity.user.empty() ? "" : user,
                              entity.client_id.empty() ? "" : client_id};
            limit = at->second;
            break;
        }
    std::string owner = resource_of(metered_entity);
    auto const known = std::find_if(sensors_.begin(), sensors_.end(), [&](Sensor const& sensor) {
        return sensor.type == type && sensor.owner == owner;
    });
    auto const found = static_cast<std::size_t>(known - sensors_.begin());
    if (known == sensors_.end())
        sensors_.push_back({type, std::move(owner), SampledSum(samples_, sample_)});
    sensors_[found].per_second = limit;
    return found;
}

// -- Metering -------------------------------------------------------------------------------------

Duration ClientQuotaManager::record(Env const& env, Sensor& sensor, std::int64_t used) const
{
    sensor.last_used = env.now;
    if (levels_[static_cast<std::size_t>(sensor.type)] == 0)
        return {};
    sensor.used.record(env.wall, used);
    return sensor.per_second == unlimited ? Duration{}
                                          : sensor.used.time_over(env.wall, sensor.per_second);
}

// Used only with the switch shared-quota-is-owed, a fix that Kafka does not have: a token bucket,
// like KIP-599's for the controller. Returns how long the bucket stays empty.
Duration ClientQuotaManager::charge_token_bucket(Env const& env, Sensor& sensor,
                                                 std::int64_t bytes) const
{
    if (sensor.per_second == unlimited)
        return {};
    Duration const duration{
        static_cast<std::int64_t>(Wide{bytes} * 1'000'000'000 / sensor.per_second)};
    sensor.paid_until = std::max(sensor.paid_until, env.now) + duration;
    return sensor.paid_until - env.now - window();
}

Duration ClientQuotaManager::window() const { return sample_ * samples_; }

std::int32_t ClientQuotaManager::max_fetch_bytes(RequestId request, std::int32_t requested)
{
    if (metered_requests_.empty() || metered_requests_.back().request != request)
        return requested;
    Sensor const& sensor = sensor_of(metered_requests_.back(), Type::fetch);
    if (sensor.per_second == unlimited)
        return requested;
    Wide const limit = Wide{sensor.per_second} * (samples_ - 1) * (sample_.ns / 1'000'000'000);
    return static_cast<std::int32_t>(std::min(Wide{requested}, limit));
}

// -- Requests and responses -----------------------------------------------------------------------

void ClientQuotaManager::on_request(Env const& env, RequestId request, Message const& message)
{
    if (clients_->find(request.client) == nullptr)
        return;
    // The connection's previous request has had its response, or will never get one.
    std::erase_if(metered_requests_, [&](MeteredRequest const& other) {
        return other.request.connection == request.connection;
    });
    MeteredRequest& metered = metered_requests_.emplace_back();
    metered.request = request;
    metered.bytes = static_cast<std::int64_t>(wire_size(message));
    metered.worked_ns = env.worked.ns;
    if (identified_ && identified_->request == request) {
        metered.sender = identified_;
        if (identified_->continues_call)
            metered.worked_ns = 0;
    }
    if (sensors_.size() > sensor_indexes_.size())
        expire_sensors(env);
    if (holds_alternative<ProduceRequest>(message))
        metered.type = Type::produce;
    else if (holds_alternative<FetchRequest>(message) ||
             holds_alternative<ShareFetchRequest>(message))
        metered.type = Type::fetch;
}

void ClientQuotaManager::on_answers(Env const& env, Out& out)
{
    using sim::WishKind;
    std::size_t const count = out.wishes().size();
    for (std::size_t i = 0; i < count && !metered_requests_.empty(); ++i) {
        sim::Wish const& effect = out.wishes()[i];
        if (effect.kind != WishKind::reply && effect.kind != WishKind::finish &&
            effect.kind != WishKind::hang_up)
            continue;
        auto const place = std::find_if(
            metered_requests_.begin(), metered_requests_.end(),
            [&](MeteredRequest const& other) { return other.request == effect.request; });
        if (place == metered_requests_.end())
            continue;
        MeteredRequest const metered = *place;
        metered_requests_.erase(place);
        if (effect.kind != WishKind::hang_up)
            meter_response(env, metered,
                           effect.kind == WishKind::reply ? &out.messages()[effect.index] : nullptr,
                           out);
    }
}

// KafkaApis.handleProduceRequest and handleFetchRequest; RequestHandlerHelper for other requests.
void ClientQuotaManager::meter_response(Env const& env, MeteredRequest const& metered,
                                        Message* response, Out& out)
{
    NodeId const client = metered.request.client;
    Duration throttle;
    Sensor* exceeded = nullptr;
    auto const throttle_for = [&](Sensor& sensor, Duration time) {
        if (time <= throttle)
            return;
        throttle = time;
        exceeded = &sensor;
    };
    // Create this sensor first, because adding one invalidates references to the others.
    sensor_of(metered, Type::request);
    Sensor* const byte_sensor =
        metered.type != Type::request ? &sensor_of(metered, metered.type) : nullptr;
    Sensor& time_sensor = sensor_of(metered, Type::request);
    std::int64_t bytes = metered.bytes;
    if (metered.type == Type::fetch && response != nullptr)
        bytes = static_cast<std::int64_t>(wire_size(*response));
    if (response != nullptr)
        throttle_for(time_sensor, std::min(record(env, time_sensor, metered.worked_ns), sample_));
    if (byte_sensor != nullptr)
        throttle_for(*byte_sensor, record(env, *byte_sensor, bytes));
    if (uses_token_bucket_ && metered.type == Type::produce) {
        throttle_for(*byte_sensor, charge_token_bucket(env, *byte_sensor, bytes));
    } else if (exceeded == byte_sensor && metered.type == Type::produce) {
        auto const sensor = static_cast<std::size_t>(byte_sensor - sensors_.data());
        // Record the known Kafka bug that may apply, which depends on whether clients can share the
        // quota.
        if (metered.sender || std::ranges::count(sensor_indexes_, sensor) > 1)
            record_hit("shared-quota-is-owed");
        else
            record_hit("quota-forgets-large-requests");
    }
    auto* const fetched = response != nullptr ? get_if<FetchResponse>(response) : nullptr;
    if (exceeded != nullptr && fetched != nullptr) {
        record(env, *byte_sensor, -bytes);
        strip_fetched_records(*fetched);
        bytes = 0;
    }
    auto* const acquired = response != nullptr ? get_if<ShareFetchResponse>(response) : nullptr;
    if (exceeded != nullptr && acquired != nullptr) {
        // ShareFetchContext.throttleResponse: the records stay acquired until their locks expire.
        record(env, *byte_sensor, -bytes);
        for (ShareFetchPartitionResponse& partition : acquired->partitions)
            partition = {.partition = partition.partition,
                         .acknowledge_error = partition.acknowledge_error};
        acquired->throttle_time.value = throttle;
        bytes = 0;
    }
    if (byte_sensor != nullptr && byte_sensor->per_second != unlimited)
        observe(env, metered, *byte_sensor, bytes, out);
    if (exceeded == nullptr)
        return;
    if (fetched != nullptr)
        fetched->throttle_time.value = throttle;
    else if (auto* const produced =
                 response != nullptr ? get_if<ProduceResponse>(response) : nullptr)
        produced->throttle_time.value = throttle;
    out.mute(metered.request, throttle);
    report_throttling(env, client, *exceeded, throttle, out);
}

// -- Observations and trace events ----------------------------------------------------------------

static std::string quota_text(std::string_view key, std::string_view owner)
{
    return fmt::format("{} of {}", key, owner);
}

void ClientQuotaManager::observe(Env const& env, MeteredRequest const& metered,
                                 Sensor const& sensor, std::int64_t bytes, Out& out) const
{
    // Throttling mutes one connection, and any number of connections can name the same sender.
    RequestId const request = metered.request;
    std::uint32_t const client =
        metered.sender ? 1U << 31 | (request.connection << 16 ^ request.generation)
                       : static_cast<std::uint32_t>(clients_->number_of(request.client));
    out.observe(
        ClientQuotaUsed{broker_, client, env.incarnation,
                        quota_text(quota_keys[static_cast<std::size_t>(sensor.type)], sensor.owner),
                        bytes, sensor.per_second, sample_ * (samples_ + 1), env.wall});
}

void ClientQuotaManager::report_throttling(Env const& env, NodeId client, Sensor& sensor,
                                           Duration throttle, Out& out) const
{
    std::string const quota =
        quota_text(quota_keys[static_cast<std::size_t>(sensor.type)], sensor.owner);
    words::ClientOverQuota const over_quota{client, quota, throttle};
    // Throttling repeats while the client exceeds its quota, so trace repetitions only as details.
    Instant const before = sensor.throttled_until.value_or(Instant{});
    if (!sensor.throttled_until || env.now > before + window())
        out.note(over_quota);
    else
        out.detail(over_quota);
    sensor.throttled_until = std::max(before, env.now + throttle);
    out.observe(ClientThrottled{
        broker_, static_cast<std::uint32_t>(clients_->number_of(client)), quota, throttle,
        std::string{quota_keys[static_cast<std::size_t>(sensor.type)]}, sensor.owner,
        sensor.type == Type::request ? "" : std::to_string(sensor.per_second)});
}

}  // namespace odradek::kafka
