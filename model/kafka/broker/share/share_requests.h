// Handles ShareFetch and ShareAcknowledge. A response waits for the request's acknowledgements and
// for its fetch. Source: KafkaApis.handleShareFetchRequest, handleShareAcknowledgeRequest.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/kafka/broker/share/delayed_share_fetch.h"
#include "model/kafka/broker/share/share_partition_manager.h"
#include "model/kafka/share/leader/share_sessions.h"

namespace odradek::kafka::share {

// Whether the ranges ascend, and each has one valid type or one per offset.
bool are_well_formed(std::vector<AcknowledgementBatch> const& batches, bool may_renew);

// Fires when a client's connection may have ended.
inline constexpr Timer client_disconnect_timer = timer(TimerKind::share_partition, 1);

class ShareRequests {
public:
    SharePartitionManager& manager() { return manager_; }

    void on_fetch(ServiceContext const& at, RequestId request, ShareFetchRequest const& fetch);
    void on_acknowledge(ServiceContext const& at, RequestId request,
                        ShareAcknowledgeRequest const& message);
    void on_client_disconnect(ServiceContext const& at);
    void on_metadata(ServiceContext const& at, MetadataDelta const& delta);
    // Responds to the requests that are complete. Returns the next deadline.
    Instant poll(ServiceContext const& at, SharePartitionManager::Effects const& effects);

private:
    struct Pending {
        SharePartitionManager::Waiter number{0};
        RequestId request;
        ShareSessions::Key session;
        std::int32_t session_epoch{0};
        bool is_fetch{false};
        Error error{Error::none};
        std::optional<Instant> delayed_until;
        std::size_t pending_writes{0};
        std::optional<DelayedShareFetch> fetch;
        DelayedShareFetch::Results results;
    };

    Pending& begin(ServiceContext const& at, RequestId request, ShareSessions::Key session,
                   std::int32_t epoch);
    void acknowledge(ServiceContext const& at, Pending& pending,
                     std::vector<ShareRequestPartition> const& partitions,
                     std::vector<TopicId> const& denied, bool may_renew);
    void start_fetch(ServiceContext const& at, Pending& pending, ShareFetchRequest fetch);
    void respond(ServiceContext const& at, Pending& pending);

    SharePartitionManager manager_;
    ShareSessions sessions_;
    std::map<SharePartitionManager::Waiter, Pending> pending_;
    SharePartitionManager::Waiter last_request_{0};
};

}  // namespace odradek::kafka::share
