// Sends commands to simulated clients and the admin client, and queues them while one is down.
#pragma once

#include "model/cluster/actions/drivers.h"
#include "model/cluster/actions/simulated/context.h"
#include "model/cluster/steps/admin_steps.h"
#include "model/cluster/steps/operator.h"

namespace odradek::kafka {

class SimulatedClients final : public ClientDriver {
public:
    SimulatedClients(ActionContext const& context, Operator& admin, QueuedCommands& queued)
        : context_(context), admin_(admin), queued_(queued)
    {
    }

    void send(NodeId client, Order command) override;
    // Only writes a trace event: a timeline step starts or stops the client.
    void trace_client_start_or_stop(NodeId client, bool starts) override;
    void send_queued(NodeId client);
    void submit(AdminPlan plan);
    void call(NodeId client, CallCommand command);
    void reset_offsets(ResetOffsetsDetails const& details);
    void advance_offset_resets();  // Sends the next admin request of an offset reset in progress.
    bool has_admin_work() const;

    // Attributes later requests and rejections to this timeline step. Returns the previous step.
    std::optional<Asked> attribute_to(std::optional<Asked> step)
    {
        return admin_.attribute_to(step);
    }
    void reject(std::string const& reason) { admin_.reject(reason); }
    std::size_t request_count() const { return admin_.count() + queued_.size(); }

private:
    ActionContext const& context_;
    Operator& admin_;
    QueuedCommands& queued_;
};

}  // namespace odradek::kafka
