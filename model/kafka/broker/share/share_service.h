// The broker's service for share groups (KIP-932). It connects the share partitions that the broker
// leads, its coordinators, and the clients with which both write to other brokers.
#pragma once

#include <memory>

#include "model/kafka/broker/broker_service.h"
#include "model/kafka/broker/share/coordination.h"
#include "model/kafka/broker/share/dead_letter_writer.h"
#include "model/kafka/broker/share/share_requests.h"
#include "model/kafka/share/persister/persister.h"

namespace odradek::kafka::share {

class ShareService final : public BrokerService {
public:
    std::unique_ptr<BrokerService> clone() const override;
    Owner owner() const override { return Owner::share; }
    Coordinator* coordinator() override { return coordination_.coordinator(); }

    void on_start(ServiceContext const& at) override { coordination_.on_start(at); }
    void on_metadata(ServiceContext const& at, MetadataDelta const& delta) override;
    bool on_request(ServiceContext const& at, RequestId request, Message const& message) override;
    void on_channel(ServiceContext const& at, ChannelEvent const& event) override;
    void on_timer(ServiceContext const& at, Timer which) override;
    bool after_input(ServiceContext const& at) override;

private:
    Instant poll_leader(ServiceContext const& at);
    bool deliver_results(ServiceContext const& at);

    Coordination coordination_;
    ShareRequests requests_;
    Persister persister_;
    DeadLetterWriter dead_letters_;
    Instant armed_{Instant::never()};
    // after_input() skips its work until this is set, because most clusters that serve external
    // clients never have a share group.
    bool in_use_{false};
};

}  // namespace odradek::kafka::share
