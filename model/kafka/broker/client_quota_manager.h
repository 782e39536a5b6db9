// Enforces the produce, fetch and request quotas of clients (KIP-13, KIP-124). A client that
// exceeds a quota gets an immediate response with a throttle time, and its connection is muted for
// that time (KIP-219).
// Source: org.apache.kafka.server.quota.{ClientQuotaManager, ClientRequestQuotaManager,
// QuotaUtils}, metrics.stats.Rate; KafkaApis for the points at which usage is recorded.
//
// Unlike Kafka: a throttled fetch response has no records, but keeps its other partition updates.
// Only Produce and Fetch responses carry the throttle time, although other requests also mute the
// connection. External clients get the time in every response that has the field.
//
// Unlike Kafka: when request_percentage throttles a fetch, its size is subtracted from the fetch
// byte rate only if that rate is being metered. Kafka always subtracts it, which gives the client
// extra credit if a consumer_byte_rate is set within the same quota window.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/config/server_config.h"
#include "model/base/process/out.h"
#include "model/base/switches/switches.h"
#include "model/kafka/broker/client_directory.h"
#include "model/kafka/metadata/image.h"
#include "model/kafka/replica/sampled_sum.h"

namespace odradek::kafka {

class ClientQuotaManager {
public:
    // Without a client directory, nothing is metered.
    ClientQuotaManager(BrokerId broker, BrokerConfig const& config,
                       sim::Ref<ClientDirectory> clients, ProtocolSwitches const& switches = {});

    // Replaces the quotas with those in the image.
    void configure(MetadataImage const& image);
    // With ZooKeeper any change of an entity starts the metering of all quota types
    // (QuotaConfigHandler.updateQuotaConfig). Call configure() next.
    void meter_all_types(std::string_view entity);
    // True once any quota type has been metered in this process.
    bool enabled() const { return enabled_; }

    // Names the sender of the next request, in place of its entry in the client directory.
    void identify(RequestId request, std::string const& user, std::string const& client_id);
    void on_request(Env const& env, RequestId request, Message const& message);
    // Caps the size of a fetch according to the consumer's quota. Call on_request() first.
    std::int32_t max_fetch_bytes(RequestId request, std::int32_t requested);
    // Meters and throttles the responses in `out`.
    void on_answers(Env const& env, Out& out);

private:
    enum class Type : std::uint8_t { produce, fetch, request };
    static constexpr std::size_t types = 3;
    static constexpr std::int64_t unlimited = -1;

    // The usage of one quota entity: a client ID, a user, or a user and client ID.
    struct Sensor {
        Type type{};
        std::string owner;  // "client-id greedy"
        SampledSum used;    // Bytes, or nanoseconds.
        std::int64_t per_second{unlimited};
        std::optional<Instant> throttled_until;
        Instant paid_until{};  // The time at which the quota covers all usage so far.
        Instant last_used{};
    };
    struct Sender : sim::Shared {
        RequestId request;
        std::string user;
        std::string client_id;
        bool continues_call{false};  // One wire request can become several model requests.
    };
    struct MeteredRequest {
        RequestId request;
        Type type{Type::request};  // Type::request unless it is a produce or fetch.
        std::int64_t bytes{0};
        std::int64_t worked_ns{0};
        sim::Ref<Sender> sender;
    };

    Sensor& sensor_of(MeteredRequest const& metered, Type type);
    std::size_t find_or_add_sensor(std::string const& user, std::string const& client_id,
                                   Type type);
    void expire_sensors(Env const& env);
    // Records the usage and returns the throttle time.
    Duration record(Env const& env, Sensor& sensor, std::int64_t used) const;
    Duration charge_token_bucket(Env const& env, Sensor& sensor, std::int64_t bytes) const;
    Duration window() const;
    void meter_response(Env const& env, MeteredRequest const& metered, Message* response, Out& out);
    void report_throttling(Env const& env, NodeId client, Sensor& sensor, Duration throttle,
                           Out& out) const;
    void observe(Env const& env, MeteredRequest const& metered, Sensor const& sensor,
                 std::int64_t bytes, Out& out) const;

    BrokerId broker_;
    std::int32_t samples_;
    Duration sample_;
    sim::Ref<ClientDirectory> clients_;
    bool uses_token_bucket_;  // For produce quotas, with the proposed fix shared-quota-is-owed.
    bool removal_stops_metering_;
    bool enabled_{false};
    // By type, a bit for each entity level with a quota; 0: not metered (quotaTypesEnabled).
    std::array<unsigned, types> levels_{};
    // By type, then by entity.
    std::array<std::map<std::string, std::int64_t, std::less<>>, types> limits_;
    std::vector<Sensor> sensors_;
    // Cached indexes into sensors_, by client and type. Reset after each change.
    std::vector<std::size_t> sensor_indexes_;
    std::vector<MeteredRequest> metered_requests_;  // One for each connection at most.
    sim::Ref<Sender> identified_;
};

}  // namespace odradek::kafka
