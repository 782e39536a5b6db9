// The interface to the cause detectors of share groups, which are built on first use.
#pragma once

#include <memory>
#include <string_view>

#include "model/causes/incidents.h"

namespace odradek::kafka::explain {

class ShareIncidents {
public:
    virtual ~ShareIncidents() = default;
    virtual void see(check::Fact const& fact) = 0;
    virtual void finish() = 0;

    // These bugs are attributed only by their patterns. A rerun with the fix is weaker evidence.
    static constexpr std::string_view detected_bugs =
        "share-start-persisted share-aborted-moves-start share-gap-follows-log-start "
        "share-stale-epoch-reloads share-truncation-resets-start "
        "share-dead-letters-retried share-initialization-idempotent share-start-passes-filled-gap "
        "share-late-deletion "
        "share-deleted-group-overwrites "
        "share-aborted-batch-spans-start share-start-survives-clearing";
};

std::unique_ptr<ShareIncidents> make_share_incidents(Names const& names, Scenario const& scenario,
                                                     Evidence& evidence);

}  // namespace odradek::kafka::explain
