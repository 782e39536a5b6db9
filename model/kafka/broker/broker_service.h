// An optional part of a broker, such as tiered storage. The broker knows only this interface
// (model/README.md, "Optional features").
#pragma once

#include <memory>

#include "model/base/config/server_config.h"
#include "model/base/network/channel_event.h"
#include "model/base/process/out.h"
#include "model/base/process/owners.h"
#include "model/base/switches/switches.h"
#include "model/kafka/metadata/image.h"

namespace odradek::kafka {

class AutoTopics;
class Broker;
class Coordinator;
class GroupCoordinator;
class ReplicaManager;

// The broker's state, valid for the duration of one call.
struct ServiceContext {
    Env const& env;
    Out& out;
    BrokerId self;
    KafkaVersion version;
    BrokerConfig const& config;
    ProtocolSwitches const& switches;
    MetadataImage const& image;
    ReplicaManager& replicas;
    GroupCoordinator& groups;
    AutoTopics& auto_topics;
    Broker& broker;  // For other services, and for Broker::CoordinatorRoom.
};

class BrokerService {
public:
    virtual ~BrokerService() = default;
    virtual std::unique_ptr<BrokerService> clone() const = 0;

    // The service receives the timers and channel events of this owner.
    virtual Owner owner() const = 0;
    // The service's coordinator, if any. The broker handles FindCoordinator for it, and passes it
    // leadership changes, append results and the coordinator's timers.
    virtual Coordinator* coordinator() { return nullptr; }

    // The logs have been found, but not opened yet.
    virtual void before_load(ServiceContext const& /*at*/) {}
    // The logs are loaded, and with KRaft the whole image is applied to the replicas. The
    // coordinators are elected afterwards.
    virtual void on_start(ServiceContext const& at) = 0;
    // True: the service blocks the thread that applies metadata. It keeps the change, and passes
    // it to Broker::on_metadata() later.
    virtual bool defers_metadata(ServiceContext const& /*at*/, MetadataImage const& /*image*/,
                                 MetadataDelta const& /*delta*/)
    {
        return false;
    }
    // The replicas and coordinators have seen the change. KRaft only.
    virtual void on_metadata(ServiceContext const& /*at*/, MetadataDelta const& /*delta*/) {}
    // Is offered every request before the broker's own handlers. True: the service will respond.
    virtual bool on_request(ServiceContext const& /*at*/, RequestId /*request*/,
                            Message const& /*message*/)
    {
        return false;
    }
    virtual void on_channel(ServiceContext const& /*at*/, ChannelEvent const& /*event*/) {}
    virtual void on_timer(ServiceContext const& at, Timer timer) = 0;
    // Are called for all of the broker's files.
    virtual void on_read(ServiceContext const& /*at*/, sim::FileId /*file*/) {}
    virtual void on_flushed(ServiceContext const& /*at*/, sim::FileId /*file*/) {}
    // Runs after every input, and again for as long as any service returns true.
    virtual bool after_input(ServiceContext const& at) = 0;
    // The last call, before the logs are closed in an orderly shutdown.
    virtual void on_stop(ServiceContext const& /*at*/) {}
};

}  // namespace odradek::kafka
