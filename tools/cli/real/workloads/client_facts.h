// Converts the Java clients' JSON lines (tools/cli/real/clients/README.md) to observations. Fields
// have the observation's names in camelCase. A partition is given as "topic" and "partition", and a
// record by its number.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "model/base/observations/any.h"
#include "model/base/process/names.h"
#include "model/scenario/scenario.h"

namespace odradek::cli {

class ClientFacts {
public:
    // Names of clients as in the simulator, in the same order.
    explicit ClientFacts(kafka::Scenario const& scenario);

    // A topic was created or deleted.
    void see(sim::Instant at, kafka::Observation const& fact);
    // Of what was committed by then, see() has been told.
    void metadata_until(sim::Instant moment) { metadata_until_ = moment; }
    // Nothing: which topic it means is not known yet; it is to be asked again. Throws
    // std::exception if it is no fact of a client.
    std::optional<kafka::Observation> read(nlohmann::json const& fact);

    kafka::Names const& names() const { return names_; }
    std::optional<std::uint32_t> client(std::string const& name) const;
    // The last one of that name.
    std::optional<kafka::TopicId> topic(std::string const& name) const;
    // The one that had it then. Nothing: there was none yet, or it was deleted, and another may
    // have come in its place.
    std::optional<kafka::TopicId> topic(std::string const& name, sim::Instant at) const;
    // Where it was last said to be sent.
    kafka::TopicPartition sent_to(std::uint32_t client, std::uint64_t number)
    {
        return sent_.at(client)[number].partition;
    }
    // A record of its own batch, as facts have it: the same one each time.
    kafka::BatchRef record(std::uint32_t client, std::uint64_t number);

private:
    struct Sent {
        kafka::BatchRef batch;
        kafka::TopicPartition partition;
    };
    struct Topic {
        kafka::TopicId id;
        sim::Instant created;
        std::optional<sim::Instant> deleted;
    };
    class Fields;

    std::optional<kafka::Observation> read_known(std::string const& kind, Fields const& fields);
    kafka::Observation sent(Fields const& fields);
    kafka::Observation acknowledged(Fields const& fields);
    kafka::Observation failed(Fields const& fields);
    kafka::Observation consumed(Fields const& fields);
    static kafka::Observation share_event(Fields const& fields);

    kafka::Names names_;
    std::map<std::string, std::uint32_t, std::less<>> clients_;
    std::map<std::string, std::vector<Topic>, std::less<>> topics_;  // Of one name in order.
    sim::Instant metadata_until_;
    std::vector<std::map<std::uint64_t, Sent>> sent_;  // By client and number.
    std::vector<bool> in_transaction_;                 // By client.
};

}  // namespace odradek::cli
