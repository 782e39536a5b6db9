#include "model/analysis/explain/deed_words.h"

#include <algorithm>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/protocol/client_quota_entity.h"
#include "model/base/words/listed.h"
#include "model/base/words/name.h"
#include "model/cluster/actions/sequencer.h"
#include "model/cluster/process.h"
#include "model/scenario/verbs.h"
#include "sim/trace/one_line.h"

namespace odradek::kafka::explain {

namespace {

void append_names(std::vector<NodeId> const& nodes, Cluster const& cluster,
                  std::vector<std::string>& names)
{
    for (NodeId const node : nodes)
        names.push_back(cluster.engine().name_of_node(node));
}

// A deed names its nodes one by one, or all of a kind.
std::vector<std::string> names_of(Selector const& selector, Cluster const& cluster)
{
    std::vector<std::string> names;
    for (SelectorTerm const& term : selector.terms)
        switch (term.kind) {
        case SelectorKind::brokers:
            append_names(cluster.brokers(), cluster, names);
            break;
        case SelectorKind::controllers:
            append_names(cluster.controllers(), cluster, names);
            break;
        case SelectorKind::broker:
        case SelectorKind::directory:
            names.push_back(fmt::format("broker-{}", term.first.value_or(0)));
            break;
        case SelectorKind::controller: {
            auto const index = static_cast<std::size_t>(term.first.value_or(0));
            if (index < cluster.controllers().size())
                append_names({cluster.controllers()[index]}, cluster, names);
            break;
        }
        case SelectorKind::service:
        case SelectorKind::client:
            names.push_back(fmt::format("{}[{}]", term.name, term.first.value_or(0)));
            break;
        default:
            names.push_back(to_string(term));
            break;
        }
    return names;
}

std::string length(DurationSpec const& spec)
{
    switch (spec.kind) {
    case DurationSpec::Kind::constant:
        return to_string(spec.value);
    case DurationSpec::Kind::uniform:
        return fmt::format("{} to {}", to_string(spec.min.value_or(sim::Duration{})),
                           to_string(spec.max.value_or(sim::Duration{})));
    case DurationSpec::Kind::exponential:
    case DurationSpec::Kind::normal:
        return fmt::format("{} on average", to_string(spec.mean));
    case DurationSpec::Kind::lognormal:
        return fmt::format("{} (median)", to_string(spec.median));
    default:
        return "a random time";
    }
}

// What is lost of what was not flushed.
std::string_view loss(PowerLoss model)
{
    switch (model) {
    case PowerLoss::keep_all:
        return "no data is lost";
    case PowerLoss::lose_unsynced:
        return "unflushed data is lost";
    case PowerLoss::lose_random_unsynced:
        return "some unflushed data is lost";
    case PowerLoss::torn_tail:
        return "the last write is only partly saved";
    }
    return {};
}

// What is to be said of an action beside its verb and whom it is done to; of what operators and
// applications do, all of it.
class Details {
public:
    void operator()(LinkDetails const& is)
    {
        if (is.is.latency)
            add("a message takes " + length(*is.is.latency));
        if (is.is.bandwidth)
            add("bandwidth is limited");
        if (is.is.loss)
            add("packets are lost");
        if (is.is.reset)
            add("connections are reset");
    }
    void operator()(DiskDetails const& is)
    {
        if (is.is.fsync)
            add("an fsync takes " + length(*is.is.fsync));
        if (is.is.write)
            add("a write takes " + length(*is.is.write));
        if (is.is.read)
            add("a read takes " + length(*is.is.read));
        if (is.stall)
            add("all I/O stalls");
        if (is.fsync_errors != Probability{})
            add("flushes fail");
        if (is.write_errors != Probability{})
            add("writes fail");
        if (is.read_errors != Probability{})
            add("reads fail");
        if (is.fsync_lies != Probability{})
            add("fsync reports success without persisting the data");
    }
    void operator()(DiskFullDetails const& is)
    {
        add(fmt::format("{} bytes are left", is.free_bytes));
    }
    void operator()(DiskCorruptDetails const& is)
    {
        add(fmt::format("{} bits are flipped", is.bits));
    }
    void operator()(ClockDetails const& is)
    {
        if (is.step != sim::Duration{})
            add("jumps by " + to_string(is.step));
        if (is.drift_ppm != 0)
            add(fmt::format("drifts by {} ppm", is.drift_ppm));
        if (is.freeze)
            add("is frozen");
    }
    void operator()(PowerLossDetails const& is)
    {
        if (is.model)
            add(std::string(loss(*is.model)));
    }

    // -- What operators do
    void operator()(ElectLeadersDetails const& is)
    {
        operator_does(
            fmt::format("requests {} for {}",
                        is.unclean ? "an unclean election" : "a preferred leader election",
                        is.topic.empty() ? "all partitions" : is.topic));
    }
    void operator()(CreateTopicDetails const& is) { operator_does("creates " + is.topic.name); }
    void operator()(DeleteTopicDetails const& is) { operator_does("deletes " + is.topic); }
    void operator()(DeleteRecordsDetails const& is)
    {
        operator_does("deletes records" + (is.topic.empty() ? "" : " of " + is.topic));
    }
    void operator()(AddPartitionsDetails const& is)
    {
        operator_does(fmt::format("expands {} to {} partitions", is.topic, is.partitions));
    }
    void operator()(ConfigDetails const& is)
    {
        ClientQuotaEntity const quota{is.user, is.client_id};
        operator_does("changes the configuration of " + (!quota.empty()      ? resource_of(quota)
                                                         : !is.topic.empty() ? is.topic
                                                         : !is.group.empty() ? "group " + is.group
                                                         : is.broker
                                                             ? fmt::format("broker-{}", *is.broker)
                                                             : "all brokers"));
        for (ConfigMap const* set : {&is.set, &is.append})
            for (auto const& [key, value] : *set)
                add(fmt::format("{}={}", key, value));
        for (std::string const& key : is.remove)
            add("removes " + key);
    }
    void operator()(ReassignDetails const& is)
    {
        operator_does(fmt::format("{}{}",
                                  is.cancel ? "cancels reassignments" : "reassigns replicas",
                                  is.topic.empty() ? "" : " of " + is.topic));
        for (ReassignDetails::Partition const& one : is.partitions)
            add(fmt::format("{}-{} to [{}]", one.topic, one.partition,
                            fmt::join(one.replicas, ", ")));
    }
    void operator()(MoveReplicaDetails const& is)
    {
        operator_does(fmt::format(
            "moves {} to {}",
            is.from ? fmt::format("the replicas in log directory {}", *is.from) : "a replica",
            is.directory ? fmt::format("log directory {}", *is.directory) : "another directory"));
        if (!is.topic.empty())
            add(is.partition ? fmt::format("{}-{}", is.topic, *is.partition) : is.topic);
        if (is.broker)
            add(fmt::format("broker-{}", *is.broker));
    }
    void operator()(UpdateFeaturesDetails const& is)
    {
        operator_does("updates feature versions");
        for (auto const& [feature, level] : is.levels)
            add(fmt::format("{}={}", feature, level));
    }
    void operator()(UnregisterBrokerDetails const& is)
    {
        operator_does(fmt::format("unregisters broker-{}", is.broker));
    }
    void operator()(ResetOffsetsDetails const& is)
    {
        operator_does("resets the committed offsets of " + is.group);
    }
    void operator()(DeleteOffsetsDetails const& is)
    {
        operator_does("deletes committed offsets of " + is.group);
    }
    void operator()(DeleteGroupDetails const& is) { operator_does("deletes group " + is.group); }
    void operator()(NoteDetails const& is) { sentence_ = is.text; }

    // -- What applications do
    void operator()(SetWorkloadDetails const& is)
    {
        sentence_ = (is.member ? fmt::format("{}[{}]", is.workload, *is.member) : is.workload) +
                    " is reconfigured";
        if (is.members)
            add(fmt::format("it has {} members", *is.members));
        if (is.processing)
            add(fmt::format("each {} takes {} to process", is.per_record ? "record" : "poll",
                            length(*is.processing)));
        if (is.paused)
            add(*is.paused ? "it pauses" : "it resumes");
        if (is.rate)
            add(fmt::format("it sends {} records every {}", is.rate->events,
                            to_string(is.rate->per)));
    }
    template <class Other>
    void operator()(Other const& /*has none*/)
    {
    }

    std::string const& sentence() const { return sentence_; }  // Empty: the verb says it.
    std::string const& text() const { return text_; }

private:
    void add(std::string const& words) { text_ += (text_.empty() ? "" : ", ") + words; }
    void operator_does(std::string const& what) { sentence_ = "an operator " + what; }

    std::string sentence_;
    std::string text_;
};

// "between broker-1 and broker-2", "from broker-1 to broker-2"; of one side alone, it and
// everybody.
std::string way(Action const& action, Cluster const& cluster)
{
    if (action.between.empty())
        return fmt::format("between {} and all other nodes",
                           words::listed(names_of(action.target, cluster)));
    std::vector<std::string> sides;
    bool is_plain = true;  // "a and b and c" would not say who is on which side.
    std::vector<std::string> named;
    for (Selector const& side : action.between) {
        std::vector<std::string> names = names_of(side, cluster);
        // "controllers" on the other side are all but those on this one.
        std::erase_if(names, [&](std::string const& name) {
            return std::find(named.begin(), named.end(), name) != named.end();
        });
        named.insert(named.end(), names.begin(), names.end());
        is_plain = is_plain && names.size() == 1;
        sides.push_back(names.empty() ? "no other node" : words::listed(names));
    }
    if (!action.symmetric)
        return fmt::format("from {} to {}", sides.front(),
                           fmt::join(sides.begin() + 1, sides.end(), ", "));
    if (is_plain || sides.size() != 2)
        return fmt::format("between {}", fmt::join(sides, is_plain ? " and " : "; "));
    return fmt::format("between {} on one side and {} on the other", sides.front(), sides.back());
}

std::string with_version(Action const& action)
{
    auto const* const restart = std::get_if<CleanRestartDetails>(&action.with);
    return restart != nullptr && restart->kafka
               ? fmt::format(", now running Kafka {}", to_string(*restart->kafka))
               : "";
}

std::string drop_sentence(Action const& action, std::string const& targets)
{
    auto const& drop = std::get<DropDetails>(action.with);
    std::string text = fmt::format("a fault is set to drop {} {}{}{}", drop.count,
                                   drop.api.empty() ? "" : drop.api + " ",
                                   action.verb == Verb::drop_request ? "request" : "response",
                                   drop.count == 1 ? "" : "s");
    if (!drop.contains.empty())
        text += " for `" + drop.contains + "`";
    if (!drop.topic.empty())
        text += " for topic " + drop.topic;
    if (!drop.client_id.empty())
        text += " of client ID " + drop.client_id;
    if (!targets.empty())
        text += " at " + targets;
    if (drop.skip != 0)
        text += fmt::format(", after skipping {}", drop.skip);
    return sim::one_line(text) + (drop.disconnect ? "" : ", without closing the connection");
}

std::string sentence(Action const& action, Cluster const& cluster)
{
    std::vector<std::string> const targets = names_of(action.target, cluster);
    std::string const who = words::listed(targets);
    if (VerbRow const& row = verb_row(action.verb); !row.sentence.empty()) {
        bool const is_plural = targets.size() > 1 && !row.plural.empty();
        return fmt::format(fmt::runtime(is_plural ? row.plural : row.sentence),
                           row.mechanism == Mechanism::links ? way(action, cluster) : who) +
               with_version(action);
    }
    switch (action.verb) {
    case Verb::call:
        return fmt::format("{} calls {}", who, call_text(std::get<CallDetails>(action.with)));
    case Verb::migrate:
        switch (std::get<MigrateDetails>(action.with).step) {
        case MigrationStep::controllers:
            return "KRaft controllers are started alongside the ZooKeeper-based cluster";
        case MigrationStep::brokers:
            return "the brokers are restarted one by one, in migration mode";
        case MigrationStep::kraft:
            return "the brokers are restarted one by one, in KRaft mode";
        case MigrationStep::finalize:
            return "the controllers are restarted one by one, without ZooKeeper";
        case MigrationStep::back:
            return "the KRaft controllers are removed, and the cluster rolls back to ZooKeeper";
        case MigrationStep::all:
            break;
        }
        return "the cluster is migrated from ZooKeeper to KRaft";
    case Verb::add_broker:
        return "an operator adds " + (who.empty() ? "the spare brokers" : who);
    case Verb::remote_store: {
        auto const& store = std::get<RemoteStoreDetails>(action.with);
        std::string const state = store.outage  ? "is unavailable"
                                  : store.stall ? "stops responding"
                                                : "is degraded";
        return "the remote store " + state + (action.target.empty() ? "" : " for " + who);
    }
    case Verb::drop_request:
    case Verb::drop_response:
        return drop_sentence(action, who);
    case Verb::change_password:
        return "an operator changes the password of " +
               sim::one_line(std::get<ChangePasswordDetails>(action.with).user);
    case Verb::grant_acl:
    case Verb::revoke_acl:
        return fmt::format("an operator {} an ACL of {}",
                           action.verb == Verb::grant_acl ? "creates" : "deletes",
                           sim::one_line(std::get<AclSpec>(action.with).principal));
    default:
        return fmt::format("an operator calls {}{}{}", to_string(action.verb),
                           who.empty() ? "" : " ", who);
    }
}

// Empty unless the step has a target that selected no process.
std::string unmatched_target(Deed const& deed, Cluster const& cluster)
{
    // A step that was never applied, as in the description of a scenario, has no number.
    if (!deed.action.target.empty() || cluster.deeds().empty())
        return {};
    Action const& declared = cluster.timeline().script.action(deed.step);
    return declared.verb == deed.action.verb ? sim::one_line(to_string(declared.target)) : "";
}

bool stops_processes(Verb verb)
{
    return verb == Verb::crash || verb == Verb::shutdown || verb == Verb::power_loss ||
           verb == Verb::disk_wipe || verb == Verb::kill_client;
}

// Whether a fault that ends after `time` keeps the process down.
bool is_kept_down(std::string const& process, sim::Instant time, std::vector<Deed> const& applied,
                  Cluster const& cluster)
{
    for (auto step = applied.rbegin(); step != applied.rend(); ++step) {
        bool const is_down = stops_processes(step->action.verb) && step->action.lasts &&
                             step->undone.value_or(sim::Instant::never()) > time;
        if (step->at < time && (is_down || step->action.verb == Verb::restart) &&
            std::ranges::count(names_of(step->action.target, cluster), process) != 0)
            return is_down;
    }
    return false;
}

std::string restart_text(Deed const& ended, std::vector<Deed> const& applied,
                         Cluster const& cluster)
{
    std::vector<std::string> const targets = names_of(ended.action.target, cluster);
    std::vector<std::string> down;
    for (std::string const& target : targets)
        if (ended.undone && is_kept_down(target, *ended.undone, applied, cluster))
            down.push_back(target);
    if (down.empty())
        return words::listed(targets) + (targets.size() > 1 ? " restart" : " restarts");
    return fmt::format("the {} step ends, but another fault keeps {} down",
                       to_string(ended.action.verb), words::listed(down));
}

}  // namespace

std::string words_of(Deed const& deed, Cluster const& cluster)
{
    if (std::string const target = unmatched_target(deed, cluster); !target.empty())
        return fmt::format("the {} step finds no process that matches {}",
                           to_string(deed.action.verb), target);
    Action const& action = deed.action;
    Details details;
    std::visit(details, action.with);
    std::string text = details.sentence().empty() ? sentence(action, cluster) : details.sentence();
    if (action.lasts && action.lasts->kind == DurationSpec::Kind::constant)
        text += fmt::format(", for {}", words::brief(action.lasts->value));
    if (!details.text().empty())
        text += ": " + details.text();
    return text;
}

std::string end_of(Deed const& deed, Cluster const& cluster)
{
    return end_of(deed, cluster.deeds(), cluster);
}

std::string end_of(Deed const& deed, std::vector<Deed> const& applied, Cluster const& cluster)
{
    if (std::string const target = unmatched_target(deed, cluster); !target.empty())
        return fmt::format("the {} step for {} ends without effect", to_string(deed.action.verb),
                           target);
    if (stops_processes(deed.action.verb))
        return restart_text(deed, applied, cluster);
    if (deed.action.verb == Verb::pause) {
        std::vector<std::string> const targets = names_of(deed.action.target, cluster);
        return words::listed(targets) + (targets.size() > 1 ? " resume" : " resumes");
    }
    Details details;
    std::visit(details, deed.action.with);
    return "no longer in effect: " +
           (details.sentence().empty() ? sentence(deed.action, cluster) : details.sentence());
}

std::vector<std::string> processes_of(Deed const& deed, Cluster const& cluster)
{
    std::vector<std::string> names = names_of(deed.action.target, cluster);
    for (Selector const& side : deed.action.between)
        for (std::string& name : names_of(side, cluster))
            names.push_back(std::move(name));
    if (names.empty() && std::holds_alternative<DropDetails>(deed.action.with))
        for (NodeId const node : cluster.clients())
            if (!cluster.scenario().has_external_workload() ||
                cluster.engine().process(node).as<ExternalClient>() != nullptr)
                append_names({node}, cluster, names);
    std::sort(names.begin(), names.end());
    names.erase(std::unique(names.begin(), names.end()), names.end());
    return names;
}

}  // namespace odradek::kafka::explain
