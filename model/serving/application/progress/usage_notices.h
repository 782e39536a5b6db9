// Reports notices (warnings) for requests that suggest an application bug. Only a check of the
// application's outputs could prove the bug.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/base/messages/produce.h"
#include "model/base/process/message.h"
#include "model/base/record_bytes/client_batch.h"
#include "model/check/replication/ledger.h"
#include "model/serving/application/progress/readable_records.h"
#include "model/serving/observer/findings.h"

namespace odradek::kafka::serving {

class UsageNotices {
public:
    void on_consumer_request() { has_consumer_ = true; }
    void on_batch(std::string const& workload, std::string const& topic, ClientBatch const& parsed);
    void on_response(std::string const& workload, Message const& request, Message const& response);
    void observe(Observation const& observation);
    void finish(ReadableRecords const& records, Names const& names, Findings& findings) const;
    // Adds a notice if no program has written or fetched a record.
    void add_idle_notice(kafka::Findings& notices) const;

private:
    using Contents = std::pair<std::string, std::uint64_t>;  // The topic and a hash.
    struct Refusal {
        std::string workload;
        Error error{Error::none};
    };

    void on_produced(std::string const& workload, kafka::ProduceRequest const& request,
                     kafka::ProduceResponse const& response);

    bool has_sent_records_{false};
    bool has_consumer_{false};
    bool has_handled_records_{false};
    std::map<check::BatchIdentity, Contents> unwritten_;
    std::set<Contents> written_;
    std::map<Contents, Refusal> refused_;
    // These three are keyed by workload.
    std::set<std::string> transactional_;
    // The groups to which it commits outside transactions.
    std::map<std::string, std::set<std::string>> plain_commits_;
    std::map<std::pair<std::string, TopicPartition>, check::OffsetRanges> read_uncommitted_;
};

}  // namespace odradek::kafka::serving
