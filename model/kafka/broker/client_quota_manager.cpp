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
    sim::Ratio const is = to_ratio(value);
    Wide const amount = Wide{static_cast<std::int64_t>(is.numerator)} *
                        (key == "request_percentage" ? ns_of_percent : 1) /
                        static_cast<std::int64_t>(is.denominator);
    return static_cast<std::int64_t>(
        std::clamp(amount, Wide{1}, Wide{std::numeric_limits<std::int64_t>::max()}));
}

// FetchContext.getThrottledResponse
void strip_fetched_records(FetchResponse& response)
{
    for (FetchPartitionResponse& one : response.partitions) {
        one.batches.clear();
        one.partial_batch = {};
        one.aborted_transactions.value.clear();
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
      uses_token_bucket_(proposed_fix(switches.shared_quota_is_owed)),
      removal_stops_metering_(switches.quota_removal_stops_metering)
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
    found_.assign(clients_->clients.size() * types, not_found);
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
    auto const is_idle = [&](Sensor const& one) {
        return env.now - std::max(one.last_used, one.paid_until) > window() * 2;
    };
    if (std::erase_if(sensors_, is_idle) != 0)
        found_.assign(found_.size(), not_found);
}

ClientQuotaManager::Sensor& ClientQuotaManager::sensor_of(MeteredRequest const& asked, Type type)
{
    if (asked.sender)
        return sensors_[find_or_add_sensor(asked.sender->user, asked.sender->client_id, type)];
    auto const client =
        static_cast<std::size_t>(asked.request.client.value - clients_->first.value);
    std::size_t& found = found_[client * types + static_cast<std::size_t>(type)];
    if (found == not_found) {
        ClientDirectory::Client const& who = clients_->clients[client];
        found =
            find_or_add_sensor(who.user, type == Type::produce ? who.producer : who.consumer, type);
    }
    return sensors_[found];
}

std::size_t ClientQuotaManager::find_or_add_sensor(std::string const& user,
                                                   std::string const& client_id, Type type)
{
    auto const number = static_cast<std::size_t>(type);
    // A client without a quota is metered at the only level in use, or else by client id.
    ClientQuotaEntity counts{{}, client_id};
    if (levels_[number] == user_level)
        counts = {user, {}};
    else if (levels_[number] == user_and_client_id_level)
        counts = {user, client_id};
    std::int64_t limit = unlimited;
    for (ClientQuotaEntity const& entity : entities_of(user, client_id))
        if (auto const at = limits_[number].find(resource_of(entity));
            at != limits_[number].end()) {
            counts = {entity.user.empty() ? "" : user, entity.client_id.empty() ? "" : client_id};
            limit = at->second;
            break;
        }
    std::string owner = resource_of(counts);
    auto const known = std::find_if(sensors_.begin(), sensors_.end(), [&](Sensor const& one) {
        return one.type == type && one.owner == owner;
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
    Duration const takes{
        static_cast<std::int64_t>(Wide{bytes} * 1'000'000'000 / sensor.per_second)};
    sensor.paid_until = std::max(sensor.paid_until, env.now) + takes;
    return sensor.paid_until - env.now - window();
}

Duration ClientQuotaManager::window() const { return sample_ * samples_; }

std::int32_t ClientQuotaManager::max_fetch_bytes(RequestId request, std::int32_t asked)
{
    if (metered_requests_.empty() || metered_requests_.back().request != request)
        return asked;
    Sensor const& sensor = sensor_of(metered_requests_.back(), Type::fetch);
    if (sensor.per_second == unlimited)
        return asked;
    Wide const most = Wide{sensor.per_second} * (samples_ - 1) * (sample_.ns / 1'000'000'000);
    return static_cast<std::int32_t>(std::min(Wide{asked}, most));
}

// -- Requests and responses -----------------------------------------------------------------------

void ClientQuotaManager::on_request(Env const& env, RequestId request, Message const& message)
{
    if (clients_->find(request.client) == nullptr)
        return;
    // The connection's previous request has had its response, or will never get one.
    std::erase_if(metered_requests_, [&](MeteredRequest const& one) {
        return one.request.connection == request.connection;
    });
    MeteredRequest& asked = metered_requests_.emplace_back();
    asked.request = request;
    asked.bytes = static_cast<std::int64_t>(wire_size(message));
    asked.worked_ns = env.worked.ns;
    if (identified_ && identified_->request == request) {
        asked.sender = identified_;
        if (identified_->continues_call)
            asked.worked_ns = 0;
    }
    if (sensors_.size() > found_.size())
        expire_sensors(env);
    if (holds_alternative<ProduceRequest>(message))
        asked.type = Type::produce;
    else if (holds_alternative<FetchRequest>(message) ||
             holds_alternative<ShareFetchRequest>(message))
        asked.type = Type::fetch;
}

void ClientQuotaManager::on_answers(Env const& env, Out& out)
{
    using sim::WishKind;
    std::size_t const said = out.wishes().size();
    for (std::size_t i = 0; i < said && !metered_requests_.empty(); ++i) {
        sim::Wish const& wish = out.wishes()[i];
        if (wish.kind != WishKind::reply && wish.kind != WishKind::finish &&
            wish.kind != WishKind::hang_up)
            continue;
        auto const place =
            std::find_if(metered_requests_.begin(), metered_requests_.end(),
                         [&](MeteredRequest const& one) { return one.request == wish.request; });
        if (place == metered_requests_.end())
            continue;
        MeteredRequest const asked = *place;
        metered_requests_.erase(place);
        if (wish.kind != WishKind::hang_up)
            answer(env, asked, wish.kind == WishKind::reply ? &out.messages()[wish.index] : nullptr,
                   out);
    }
}

// KafkaApis.handleProduceRequest and handleFetchRequest; RequestHandlerHelper for other requests.
void ClientQuotaManager::answer(Env const& env, MeteredRequest const& asked, Message* answer,
                                Out& out)
{
    NodeId const client = asked.request.client;
    Duration throttle;
    Sensor* beyond = nullptr;
    auto const wait = [&](Sensor& sensor, Duration time) {
        if (time <= throttle)
            return;
        throttle = time;
        beyond = &sensor;
    };
    // Create this sensor first, because adding one invalidates references to the others.
    sensor_of(asked, Type::request);
    Sensor* const of_bytes = asked.type != Type::request ? &sensor_of(asked, asked.type) : nullptr;
    Sensor& of_time = sensor_of(asked, Type::request);
    std::int64_t bytes = asked.bytes;
    if (asked.type == Type::fetch && answer != nullptr)
        bytes = static_cast<std::int64_t>(wire_size(*answer));
    if (answer != nullptr)
        wait(of_time, std::min(record(env, of_time, asked.worked_ns), sample_));
    if (of_bytes != nullptr)
        wait(*of_bytes, record(env, *of_bytes, bytes));
    if (uses_token_bucket_ && asked.type == Type::produce) {
        wait(*of_bytes, charge_token_bucket(env, *of_bytes, bytes));
    } else if (beyond == of_bytes && asked.type == Type::produce) {
        auto const sensor = static_cast<std::size_t>(of_bytes - sensors_.data());
        if (asked.sender || std::ranges::count(found_, sensor) > 1)
            record_hit("shared-quota-is-owed");
        else
            record_hit("quota-forgets-large-requests");
    }
    auto* const fetched = answer != nullptr ? get_if<FetchResponse>(answer) : nullptr;
    if (beyond != nullptr && fetched != nullptr) {
        record(env, *of_bytes, -bytes);
        strip_fetched_records(*fetched);
        bytes = 0;
    }
    auto* const acquired = answer != nullptr ? get_if<ShareFetchResponse>(answer) : nullptr;
    if (beyond != nullptr && acquired != nullptr) {
        // ShareFetchContext.throttleResponse: the records stay acquired until their locks expire.
        record(env, *of_bytes, -bytes);
        for (ShareFetchPartitionResponse& one : acquired->partitions)
            one = {.partition = one.partition, .acknowledge_error = one.acknowledge_error};
        acquired->throttle_time.value = throttle;
        bytes = 0;
    }
    if (of_bytes != nullptr && of_bytes->per_second != unlimited)
        observe(env, asked, *of_bytes, bytes, out);
    if (beyond == nullptr)
        return;
    if (fetched != nullptr)
        fetched->throttle_time.value = throttle;
    else if (auto* const produced = answer != nullptr ? get_if<ProduceResponse>(answer) : nullptr)
        produced->throttle_time.value = throttle;
    out.mute(asked.request, throttle);
    report_throttling(env, client, *beyond, throttle, out);
}

// -- Observations and trace events ----------------------------------------------------------------

static std::string quota_text(std::string_view key, std::string_view owner)
{
    return fmt::format("{} of {}", key, owner);
}

void ClientQuotaManager::observe(Env const& env, MeteredRequest const& asked, Sensor const& sensor,
                                 std::int64_t bytes, Out& out) const
{
    // Throttling mutes one connection, and any number of connections can name the same sender.
    RequestId const request = asked.request;
    std::uint32_t const client =
        asked.sender ? 1U << 31 | (request.connection << 16 ^ request.generation)
                     : static_cast<std::uint32_t>(request.client.value - clients_->first.value);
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
    words::ClientOverQuota const fact{client, quota, throttle};
    // Throttling repeats while the client exceeds its quota, so trace repetitions only as details.
    Instant const before = sensor.throttled_until.value_or(Instant{});
    if (!sensor.throttled_until || env.now > before + window())
        out.note(fact);
    else
        out.detail(fact);
    sensor.throttled_until = std::max(before, env.now + throttle);
    out.observe(ClientThrottled{
        broker_, static_cast<std::uint32_t>(client.value - clients_->first.value), quota, throttle,
        std::string{quota_keys[static_cast<std::size_t>(sensor.type)]}, sensor.owner,
        sensor.type == Type::request ? "" : std::to_string(sensor.per_second)});
}

}  // namespace odradek::kafka
