#include "model/kafka/zk/zk_controller/controller_election.h"

#include "model/base/switches/rules/zk_controller.h"
#include "model/base/words/zk_controller.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/zk/zk_controller/controller_zk_client.h"

namespace odradek::kafka {

namespace {

using zookeeper::Code;
using zookeeper::OpCode;
using zookeeper::Operation;
using zookeeper::Result;

void watch_controller(ControllerThread& thread)
{
    ControllerZkClient(thread).read(
        {.verb = OpCode::exists, .path = ControllerZNode::path(), .watch = true});
}

BrokerId read_controller(ControllerThread& thread)
{
    Result const& result = ControllerZkClient(thread).read(
        {.verb = OpCode::get_data, .path = ControllerZNode::path(), .watch = true});
    return result.code == Code::ok ? read<ControllerZNode>(result.data).broker : no_broker;
}

struct EpochRead {
    Epoch epoch{0};
    std::int32_t version{0};
};

EpochRead read_epoch(ControllerThread& thread)
{
    Operation const get{.verb = OpCode::get_data, .path = ControllerEpochZNode::path()};
    Result result = ControllerZkClient(thread).read(get);
    if (result.code == Code::no_node) {  // The first election of this cluster.
        Result const& created =
            ControllerZkClient(thread).read({.verb = OpCode::create,
                                             .path = ControllerEpochZNode::path(),
                                             .data = znode(ControllerEpochZNode{})});
        if (created.code == Code::ok)
            return {};
        result = ControllerZkClient(thread).read(get);
    }
    return {read<ControllerEpochZNode>(result.data).epoch, result.stat.version};
}

}  // namespace

void take_part_in_elections(ControllerThread& thread)
{
    watch_controller(thread);
    elect_controller(thread);
}

void maybe_resign(ControllerThread& thread)
{
    bool const was_active = thread.is_active();
    watch_controller(thread);
    BrokerId const controller = read_controller(thread);
    if (was_active && controller != thread.identity.id) {
        thread.note(words::ControllerDeposed{thread.context.epoch,
                                             words::ControllerDeposed::Because::moved, controller});
        resign(thread);
    }
    thread.context.controller = controller;
}

void elect_controller(ControllerThread& thread)
{
    thread.context.controller = read_controller(thread);
    if (thread.context.controller != no_broker) {
        thread.note(words::ControllerIs{thread.context.controller});
        return;
    }
    EpochRead const before = read_epoch(thread);
    Epoch const epoch = before.epoch.next();
    zookeeper::ClientResponse const& response = thread.zk.call(
        {Operation{.verb = OpCode::create,
                   .path = ControllerZNode::path(),
                   .data = znode(ControllerZNode{thread.identity.id, thread.env.wall}),
                   .ephemeral = true},
         Operation{.verb = OpCode::set_data,
                   .path = ControllerEpochZNode::path(),
                   .data = znode(ControllerEpochZNode{epoch}),
                   .version = before.version}});
    EpochRead current{epoch, response.code == Code::ok ? response.results.back().stat.version : 0};
    // The failure may come from the retry of a successful request whose response was lost.
    if (response.code != Code::ok) {
        if (read_controller(thread) == thread.identity.id)
            current = read_epoch(thread);
        else
            current.epoch = no_epoch;
        if (current.epoch != epoch)
            return maybe_resign(thread);
    }
    thread.context.epoch = current.epoch;
    thread.context.epoch_version = current.version;
    thread.context.controller = thread.identity.id;
    thread.note(words::ControllerElected{epoch});
    thread.schedule_next(controller_event::Failover{});
}

void resign(ControllerThread& thread)
{
    thread.close_channels();
    thread.cancel(leader_balance_timer);
    thread.context = thread.context.after_resignation(
        thread.identity.switches[rule::former_reassignments_forgotten]);
}

}  // namespace odradek::kafka
