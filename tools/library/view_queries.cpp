#include "tools/library/view_queries.h"

#include <tuple>

#include <nlohmann/json.hpp>

namespace odradek {

namespace {

using nlohmann::json;

// A structure becomes an array of its fields, in the order of the Python package's _view.py.
struct Encoder {
    template <class... Fields>
    json array(Fields const&... fields) const
    {
        return json::array({(*this)(fields)...});
    }

    template <class Value>
    json operator()(Value const& value) const
    {
        return value;
    }
    template <class Value>
    json operator()(std::optional<Value> const& value) const
    {
        return value ? (*this)(*value) : json();
    }
    template <class Value>
    json operator()(std::vector<Value> const& values) const
    {
        json all = json::array();
        for (Value const& value : values)
            all.push_back((*this)(value));
        return all;
    }
    json operator()(std::chrono::nanoseconds time) const { return time.count(); }

    json operator()(View::Server const& v) const { return array(v.name, v.state); }
    json operator()(View::Broker const& v) const
    {
        return array(v.id, v.name, v.rack, v.state, v.fenced);
    }
    json operator()(View::Partition const& v) const
    {
        return array(v.topic, v.index, v.leader, v.leader_epoch, v.replicas, v.isr, v.elr,
                     v.reassigning);
    }
    json operator()(View::Replica const& v) const
    {
        return array(v.broker, v.running, v.is_leader, v.leader_epoch, v.log_start, v.log_end,
                     v.high_watermark, v.last_stable_offset, v.min_insync_replicas);
    }
    json operator()(View::Record const& v) const
    {
        return array(v.offset, v.id, v.key, v.value, v.timestamp_ms, v.leader_epoch, v.transaction,
                     v.headers);
    }
    json operator()(View::Header const& v) const { return array(v.key, v.value); }
    json operator()(View::Member const& v) const { return array(v.id, v.client_id, v.partitions); }
    json operator()(View::Group const& v) const
    {
        return array(v.id, v.state, v.coordinator, v.generation, v.assignor, v.members, v.offsets);
    }
    json operator()(View::Transaction const& v) const
    {
        return array(v.id, v.state, v.coordinator, v.producer_id, v.producer_epoch, v.partitions,
                     v.pending);
    }
    json operator()(View::Client const& v) const
    {
        return array(v.name, v.workload, v.sent, v.acknowledged, v.failed, v.unknown, v.consumed);
    }
    json operator()(View::Operation const& v) const
    {
        return array(v.time, v.client, v.kind, v.record, v.partition, v.offset, v.key, v.error,
                     v.group);
    }
};

}  // namespace

json query_view(View const& view, std::string_view method, json const& arguments, QueryCheck& check)
{
    auto const call = [&](auto member, auto... values) {
        auto result = (view.*member)(values...);
        json encoded = Encoder{}(result);
        check = [member, values..., before = std::move(result)](View const& later) {
            return (later.*member)(values...) == before;
        };
        return encoded;
    };
    auto const text = [&] { return arguments.at(0).get<std::string>(); };
    auto const index = [&] { return arguments.at(1).get<int>(); };
    if (method == "now")
        return call(&View::now);
    if (method == "servers")
        return call(&View::servers);
    if (method == "brokers")
        return call(&View::brokers);
    if (method == "broker")
        return call(&View::broker, arguments.at(0).get<int>());
    if (method == "controller")
        return call(&View::controller);
    if (method == "has_topic")
        return call(&View::has_topic, text());
    if (method == "partitions")
        return call(&View::partitions,
                    arguments.at(0).get<bool>() ? View::Topics::all : View::Topics::user);
    if (method == "partition")
        return call(&View::partition, text(), index());
    if (method == "replicas")
        return call(&View::replicas, text(), index());
    if (method == "leader")
        return call(&View::leader, text(), index());
    if (method == "log")
        return call(&View::log, text(), index(),
                    arguments.at(2).is_null() ? std::nullopt
                                              : std::optional{arguments.at(2).get<int>()},
                    arguments.at(3).get<std::int64_t>());
    if (method == "groups")
        return call(&View::groups);
    if (method == "group")
        return call(&View::group, text());
    if (method == "transactions")
        return call(&View::transactions);
    if (method == "transaction")
        return call(&View::transaction, text());
    if (method == "clients")
        return call(&View::clients);
    if (method == "client")
        return call(&View::client, text());
    if (method == "history")
        return call(&View::history, arguments.at(0).get<std::size_t>());
    if (method == "processed")
        return call(&View::processed, arguments.at(0).get<std::size_t>());
    if (method == "transactional_offsets")
        return call(&View::transactional_offsets, arguments.at(0).get<std::size_t>());
    if (method == "input_of")
        return call(&View::input_of, text());
    if (method == "assignment")
        return call(&View::assignment, text());
    if (method == "health_problem")
        return call(&View::health_problem);
    if (method == "violations")
        return call(&View::violations);
    if (method != "note")
        throw SimulationError("a view has no method " + std::string{method});
    view.note(text());
    check = [](View const&) { return true; };
    return nullptr;
}

}  // namespace odradek
