// Derives the observations of external clients from their requests and responses.
#pragma once

#include <any>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "model/process/message.h"
#include "model/wire/observer/commit_checker.h"
#include "model/wire/observer/ownership_checker.h"
#include "model/wire/observer/produce_observer.h"
#include "model/wire/payloads.h"

namespace odradek::kafka::wire {

// A Message is one of the model's requests or responses, after translation by the broker.
class ClientObserver {
public:
    using Context = ObserverContext;

    // A decoded wire request enters the cluster.
    void on_received(Context const& context, std::any const& body);
    // Sets `client` and `first_number` of a batch as it enters the cluster. `topic` is its name.
    void identify(Context const& context, std::string const& topic, std::int32_t partition,
                  std::int16_t acks, ClientBatch& parsed);
    // A broker passes the request to a role. Unless it has acks=0, one of the next two follows.
    void on_dispatched(Context const& context, Message const& request);
    // The response has been handed to the client.
    void on_delivered(Context const& context, ResponsePayload const& response);
    // The client will never receive the response. The broker may still be processing the request.
    void on_abandoned(Context const& context, Message const& request);
    // Requests of the connection that are in flight may still be dispatched.
    void on_closed(Context const& context);

    // These two do not use `context.origin`. The first appends the observation of a simulated
    // process to `context.observations`, followed by those that it implies.
    void forward(Context const& context, Observation observation);
    void on_settle(Context const& context);

    // At the end of the run.
    void check_end(check::ClusterEnd const& end, Names const& names,
                   check::Verdicts& verdicts) const;
    void describe(ExternalResult& external, std::vector<Notice>& notices) const;

private:
    ProduceObserver::Context produce_context(Context const& context)
    {
        return {context, partitions_, transactions_, findings_};
    }
    std::uint32_t sender(Context const& context) { return clients_.sender(context).index; }
    void on_response(Context const& context, Message const& request, Message const& response);
    void report_replaced_batches(Context const& context, ResponsePayload const& response);
    void use_group(Context const& context, std::string const& group);
    void on_transaction_response(Context const& context, Message const& request,
                                 Message const& response);

    LogicalClients clients_;
    KnownPartitions partitions_;
    TransactionObserver transactions_;
    ProduceObserver produces_;
    CommitChecker commits_;
    OffsetsTopic offsets_topic_;
    OwnershipChecker owners_;
    std::set<std::string> groups_;
    mutable Findings findings_;  // check_end() adds notices for describe().
};

}  // namespace odradek::kafka::wire
