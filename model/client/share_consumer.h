// The process of a `share-group` workload: a KafkaShareConsumer (KIP-932) and its application. It
// is implemented in share/.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/base/config/client_config.h"
#include "model/base/process/extension_process.h"
#include "model/client/consumer_activity.h"
#include "model/client/metadata.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

class ShareConsumer : public ExtensionProcess {
public:
    struct Setup {
        std::uint32_t client{0};
        std::int32_t member{0};  // The index within the workload.
        std::string name;
        ConsumerConfig config;
        ReaderWorkload workload;
        Instant stop;    // The time at which the application closes the consumer.
        Instant settle;  // The end of `run.duration`, when open-ended holds and renewals end.
        std::vector<NodeId> bootstrap;
        KafkaVersion version;
        ProtocolSwitches switches;
    };

    virtual void set_processing(std::optional<DurationSpec> const& processing, bool per_record) = 0;
    virtual std::uint64_t records() const = 0;  // Returned by poll(), including redeliveries.
    virtual bool is_unstable() const = 0;       // It should be in its group, but is not.

    // -- For the report that explains a record's latency
    virtual ConsumerActivity activity() const = 0;
    virtual std::vector<TopicPartition> const& assigned() const = 0;
    virtual ConsumerConfig const& config() const = 0;
    virtual Metadata const& metadata() const = 0;
    virtual NetworkClient const& network() const = 0;

    // The topic was deleted, so metadata requests may auto-create it.
    virtual void allow_creation(std::string const& topic) = 0;
};

std::unique_ptr<ExtensionProcess> make_share_consumer(ShareConsumer::Setup setup);

}  // namespace odradek::kafka
