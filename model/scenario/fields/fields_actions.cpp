// The action and target fields, which timeline steps and chaos faults share.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "model/base/text/spelling.h"
#include "model/scenario/conditions/event_table.h"
#include "model/scenario/decoder.h"
#include "model/scenario/extensions.h"
#include "model/scenario/schema.h"
#include "model/scenario/sections/details.h"
#include "model/scenario/shapes.h"
#include "model/scenario/verbs.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

using TargetPresence = VerbTargets::Field;
using ActionTargetKind = VerbTargets::Kind;

// -- The fields

bool read_verb(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto const text = decoder.string(node);
    if (!text)
        return false;
    std::vector<std::string_view> names;
    for (VerbRow const& known : verb_rows()) {
        names.push_back(known.name);
        if (names.back() == *text) {
            *static_cast<Verb*>(into) = known.verb;
            return true;
        }
    }
    if (find_word(known_verbs(), *text) != nullptr) {
        decoder.not_simulated(node, fmt::format("\"{}\" is not simulated yet", *text));
        return false;
    }
    std::string const hint =
        text->find("upgrade") != std::string::npos
            ? R"(to upgrade servers, use "rolling-restart" with { "kafka": "4.4" })"
            : did_you_mean(nearest_names(*text, names));
    decoder.error(node, fmt::format("unknown action \"{}\"", *text),
                  hint.empty() ? listed("valid values", names) : hint);
    return false;
}

constexpr FieldType verb_type{read_verb,
                              [](FieldRow const&, void const* from) {
                                  return text_node(
                                      std::string{to_string(*static_cast<Verb const*>(from))});
                              },
                              "#verb"};

// check_action() reads `with` once the action is known.
constexpr FieldType with_type{[](Decoder&, Node const&, FieldRow const&, void*) { return true; },
                              [](FieldRow const&, void const* from) {
                                  auto const& action = *static_cast<Action const*>(from);
                                  DetailsRow const* const row = details_of(action.verb);
                                  void const* const details =
                                      row == nullptr ? nullptr : row->is.in(&action.with);
                                  Node with =
                                      details == nullptr ? Node{} : write(*row->is.shape, details);
                                  return with.members.empty() ? Node{} : with;
                              },
                              R"({"type": "object"})"};

constexpr std::array action_fields{
    field<&Action::verb>("do", "Action to perform.")
        .as(verb_type)
        .needed("name an action, such as \"crash\""),
    field<&Action::target>(
        "target", "Selector for the processes that the action affects, such as \"broker:1\" or "
                  "\"leader:orders-0\". It is resolved when the step fires."),
    field<&Action::between>("between", "Two or more selectors. The actions `partition`, `hold` and "
                                       "`link` affect the traffic between these sides.")
        .quiet(),
    field<&Action::symmetric>("symmetric",
                              "Whether a network fault affects both directions. If false, it "
                              "affects only traffic from the first side to the others.")
        .quiet(),
    field<&Action::lasts>("for", "Time after which the action is undone: for example, a crashed "
                                 "broker restarts or a network partition heals."),
    several("with", "Parameters of the action. The available fields depend on `do`.", with_type),
};

// -- Validation for each action

void check_target(Decoder& decoder, Fields& fields, VerbRow const& row, std::string const& verb)
{
    Node const* const target = fields.get("target");
    Node const* const between = fields.get("between");
    if (target != nullptr && row.targets.target == TargetPresence::forbidden)
        decoder.error(*target, fmt::format("\"{}\" does not take a \"target\"", verb),
                      row.targets.between == TargetPresence::required
                          ? "list the sides in \"between\", such as [\"rack:a\", \"rack:b\"]"
                          : "");
    else if (target == nullptr && row.targets.target == TargetPresence::required)
        decoder.error(fields.node(), fmt::format("\"{}\" needs a \"target\"", verb),
                      row.targets.kind == ActionTargetKind::clients
                          ? "for example, \"client:shop[0]\""
                      : row.targets.kind == ActionTargetKind::controllers
                          ? "for example, \"controller:3\""
                          : "for example, \"broker:1\" or \"leader:orders-0\"");
    if (between != nullptr && row.targets.between == TargetPresence::forbidden)
        decoder.error(*between, fmt::format("\"{}\" does not take \"between\"", verb),
                      "use \"target\"");
    else if (between != nullptr && between->kind == Node::Kind::array && between->items.size() < 2)
        decoder.error(*between, "\"between\" needs at least two selectors");
    else if (between == nullptr && row.targets.between == TargetPresence::required)
        decoder.error(fields.node(), fmt::format("\"{}\" needs \"between\"", verb),
                      "for example, [\"rack:a\", \"rack:b\"]");
    if (row.targets.target != TargetPresence::optional ||
        row.targets.between != TargetPresence::optional)
        return;
    if (target != nullptr && between != nullptr)
        decoder.error(*between, "\"target\" and \"between\" are mutually exclusive");
    else if (target == nullptr && between == nullptr)
        decoder.error(fields.node(), fmt::format("\"{}\" needs a \"target\" or \"between\"", verb),
                      "\"target\" affects all links of a node, \"between\" affects the links "
                      "between two sides");
}

// These two actions need no "with" if they target a service.
bool is_drop(Verb verb) { return verb == Verb::drop_request || verb == Verb::drop_response; }

bool selects_services(SelectorTerm const& term)
{
    return term.kind == SelectorKind::service || term.kind == SelectorKind::services;
}

bool selects_brokers(SelectorTerm const& term)
{
    using enum SelectorKind;
    return term.kind == broker || term.kind == brokers || term.kind == leader ||
           term.kind == follower || term.kind == coordinator || term.kind == txn_coordinator;
}

bool selects_only_programs(Decoder& decoder, SelectorTerm const& term)
{
    if (term.kind == SelectorKind::client) {
        Workload const* const workload = decoder.workload_named(term.name);
        return workload != nullptr && workload->is_program();
    }
    return term.kind == SelectorKind::programs || selects_services(term) ||
           (term.kind == SelectorKind::requester && decoder.scenario().has_program_workload());
}

bool can_select_workload(Selector const& selector, Workload const& workload)
{
    bool const is_service = workload.service() != nullptr;
    bool selected = false;
    for (SelectorTerm const& term : selector.terms) {
        using enum SelectorKind;
        bool const matches =
            term.kind == all || term.kind == (is_service ? services : clients) ||
            (term.kind == programs && workload.is_program() && !is_service) ||
            (term.kind == service && term.name == workload.name) ||
            (term.kind == requester && !term.negated) ||
            (term.kind == rack && term.name == workload.rack) ||
            (term.kind == client && (term.name.empty() || term.name == workload.name));
        // An exclusion of only some instances leaves the rest of the workload selected.
        if (matches && !(term.negated && (term.count || term.first)))
            selected = !term.negated;
    }
    return selected;
}

// A program's clock and consumer positions are not part of the simulation.
void refuse_program_targets(Decoder& decoder, Node const& target, Action const& action)
{
    for (Workload const& workload : decoder.scenario().workloads)
        if (workload.is_program() && can_select_workload(action.target, workload))
            decoder.error(target,
                          fmt::format("\"{}\" cannot target the {} {}", to_string(action.verb),
                                      workload.service() != nullptr ? "service" : "program",
                                      workload.name),
                          R"(select other processes, as in ["clients", "!programs"])");
}

void refuse_share_targets(Decoder& decoder, Node const& target, Action const& action)
{
    for (Workload const& workload : decoder.scenario().workloads)
        if (share_spec_of(workload) != nullptr && can_select_workload(action.target, workload))
            decoder.error(target,
                          fmt::format("the share consumers of {} cannot seek", workload.name),
                          "stop the members, and use \"reset-offsets\"");
}

void check_directory_target(Decoder& decoder, Node const& target, Verb verb,
                            SelectorTerm const& term)
{
    if (verb == Verb::disk_fail || verb == Verb::disk_corrupt)
        return;
    if (verb != Verb::disk && verb != Verb::disk_full && verb != Verb::disk_wipe)
        return decoder.error(target,
                             fmt::format("\"{}\" cannot target a log directory", to_string(verb)),
                             "target the broker, or use \"disk-fail\" or \"disk-corrupt\"");
    ClusterSpec::Brokers const& brokers = decoder.scenario().cluster.brokers;
    for (std::int32_t id = brokers.first_id; id < brokers.first_id + brokers.count; ++id)
        if (id >= term.first.value_or(id) && id <= term.last.value_or(id) &&
            decoder.scenario().storage.of_directory(id, *term.directory).empty())
            return decoder.error(
                target,
                fmt::format("\"{}\" cannot target a log directory that shares its disk",
                            to_string(verb)),
                fmt::format("target the broker, or add \"{}/{}\": {{}} to storage.directories", id,
                            *term.directory));
}

void check_action_target(Decoder& decoder, Node const& target, Action const& action,
                         ActionTargetKind target_kind)
{
    auto const& features = decoder.scenario().cluster.features;
    auto const version = features.find("kraft.version");
    if (target_kind == ActionTargetKind::controllers &&
        (version == features.end() || version->second != "1"))
        decoder.error(target, "voters cannot be added to or removed from a static quorum",
                      "set \"cluster.features\": { \"kraft.version\": 1 } (KIP-853)");
    std::string_view const verb = to_string(action.verb);
    if (action.verb == Verb::clock || action.verb == Verb::seek)
        refuse_program_targets(decoder, target, action);
    check_call_target(decoder, target, action);
    if (action.verb == Verb::seek)
        refuse_share_targets(decoder, target, action);
    for (SelectorTerm const& term : action.target.terms) {
        bool const program = selects_only_programs(decoder, term);
        if (program && (term.negated || action.verb == Verb::crash || action.verb == Verb::restart))
            continue;
        bool const client = program || term.kind == SelectorKind::client ||
                            term.kind == SelectorKind::clients ||
                            term.kind == SelectorKind::requester;
        bool const controller =
            term.kind == SelectorKind::controller || term.kind == SelectorKind::controllers;
        if (term.kind == SelectorKind::directory)
            check_directory_target(decoder, target, action.verb, term);
        if (target_kind == ActionTargetKind::brokers && !term.negated &&
            (client || (controller && !decoder.scenario().cluster.controllers.combined)))
            decoder.error(target, fmt::format("\"{}\" can target only brokers", verb),
                          "for example, \"broker:1\" or \"leader:orders-0\"");
        if (target_kind == ActionTargetKind::servers && client && !term.negated)
            decoder.error(target,
                          fmt::format("\"{}\" can target only brokers and controllers, not {}",
                                      verb, program ? "programs" : "clients"),
                          program ? R"(use "crash", "shutdown", "restart" or "bounce")"
                          : action.verb == Verb::crash ? "use \"kill-client\""
                                                       : "");
        if (target_kind == ActionTargetKind::controllers && !controller)
            decoder.error(target, fmt::format("\"{}\" can target only controllers", verb),
                          "for example, \"controller:3\"");
        if (target_kind == ActionTargetKind::clients && !client)
            decoder.error(target, fmt::format("\"{}\" can target only clients", verb),
                          "for brokers and controllers use \"crash\"");
    }
}

bool awaits_external_request(Node const& condition)
{
    for (Member const& member : condition.members)
        if (member.name == "event" ? event_has(member.value.text, EventRow::of_request)
                                   : member.name != "not" && awaits_external_request(member.value))
            return true;
    return std::any_of(condition.items.begin(), condition.items.end(), awaits_external_request);
}

void check_trigger_selectors(Decoder& decoder, Node const& node, Action const& action)
{
    Member const* const when = node.member("when");
    std::vector<Selector> selectors = action.between;
    selectors.push_back(action.target);
    for (Selector const& selector : selectors)
        for (SelectorTerm const& term : selector.terms)
            if (term.kind == SelectorKind::requester &&
                (when == nullptr || !awaits_external_request(when->value)))
                decoder.error(node, R"(the selector "requester" needs a request in "when")",
                              "wait for the event RequestReceived or ResponseSent");
            else if (term.kind == SelectorKind::there && when == nullptr)
                decoder.error(node,
                              "the selector \"there\" refers to the process that triggered "
                              "\"when\", but \"when\" is missing",
                              "add a \"when\" condition, or use another selector");
}

void read_details(Decoder& decoder, Fields& fields, Action& action, std::string const& verb)
{
    Node const* const with = fields.get("with");
    DetailsRow const* const row = details_of(action.verb);
    if (with != nullptr && row == nullptr)
        decoder.error(*with, fmt::format("\"{}\" does not take \"with\"", verb));
    else if (with == nullptr && row != nullptr && row->hint != nullptr &&
             !(is_drop(action.verb) && std::any_of(action.target.terms.begin(),
                                                   action.target.terms.end(), selects_services)))
        decoder.error(fields.node(), fmt::format("\"{}\" needs \"with\"", verb), row->hint);
    if (row == nullptr)
        return;
    void* const details = row->is.make(&action.with);
    if (with != nullptr) {
        decoder.read(*with, *row->is.shape, details);
        if (std::holds_alternative<DropDetails>(action.with) && with->member("api") == nullptr &&
            (decoder.scenario().has_services() || decoder.scenario().registry() != nullptr) &&
            !action.target.empty() &&
            std::all_of(action.target.terms.begin(), action.target.terms.end(), selects_brokers))
            decoder.error(*with, "a fault at a broker needs \"api\"", "for example, \"EndTxn\"");
    } else if (action.verb == Verb::move_replica) {  // Even its defaults need several directories.
        Node defaults = fields.node();
        defaults.members.clear();
        decoder.read(defaults, *row->is.shape, details);
    }
}

bool check_action(Decoder& decoder, Fields& fields, Action& action)
{
    if (!fields.is_sound("do"))
        return false;
    VerbRow const& row = verb_row(action.verb);
    std::string const verb{to_string(action.verb)};
    check_target(decoder, fields, row, verb);
    if (row.has(VerbRow::kraft_only) && decoder.scenario().cluster.zookeeper) {
        decoder.error(*fields.get("do"), fmt::format("\"{}\" requires KRaft mode", verb));
        fields.forgive();
        return false;
    }
    if (action.verb == Verb::migrate && !decoder.scenario().cluster.zookeeper) {
        decoder.error(*fields.get("do"), "\"migrate\" requires ZooKeeper mode",
                      "set \"controllers\": { \"mode\": \"zookeeper\" } with Kafka 3.9");
        fields.forgive();
        return false;
    }
    if (action.verb == Verb::rolling_restart && fields.get("target") == nullptr)
        action.target.terms.push_back({.kind = SelectorKind::brokers});
    Node const* const symmetric = fields.get("symmetric");
    if (symmetric != nullptr && row.mechanism != Mechanism::links)
        decoder.error(*symmetric, fmt::format("\"{}\" does not take \"symmetric\"", verb));
    Node const* const duration = fields.get("for");
    if (duration != nullptr && !row.has(VerbRow::undoable))
        decoder.error(*duration, fmt::format("\"{}\" cannot be undone automatically", verb),
                      "remove \"for\"");
    if (duration == nullptr && action.verb == Verb::disk_wipe)
        action.lasts = DurationSpec::constant(sim::Duration{1'000'000'000});
    read_details(decoder, fields, action, verb);
    if (auto const* const restart = std::get_if<CleanRestartDetails>(&action.with);
        restart != nullptr && restart->policy == RestartPolicy::strimzi &&
        fields.get("target") == nullptr && !decoder.scenario().cluster.zookeeper)
        action.target.terms.push_back({.kind = SelectorKind::controllers});
    if (Node const* const target = fields.get("target"))
        check_action_target(decoder, *target, action, row.targets.kind);
    check_trigger_selectors(decoder, fields.node(), action);
    return true;
}

// The names of the actions that satisfy the predicate.
template <class Predicate>
Node action_names_where(Predicate predicate)
{
    Node names = array_node();
    for (VerbRow const& row : verb_rows())
        if (predicate(row))
            names.items.push_back(text_node(std::string{row.name}));
    return names;
}

}  // namespace

Shape const action_shape = shape<Action, check_action>("a step", action_fields)
                               .schema(R"({"$ref": "#/definitions/action"})");

DetailsRow const* details_of(Verb verb)
{
    for (auto const rows :
         {details_of_faults(), details_of_partitions(), details_of_admin(), details_of_clients(),
          details_of_calls(), details_of_requests(), details_of_storage(), details_of_security()})
        for (DetailsRow const& row : rows)
            if (row.verb == verb)
                return &row;
    return nullptr;
}

// The schema rules of each action, in addition to the common fields.
Node schema_of_actions()
{
    Node all = array_node();
    auto const rule = [&](Node actions, std::string_view then) {
        all.items.push_back(object_node(
            {{"if",
              object_node({{"properties",
                            object_node({{"do", object_node({{"enum", std::move(actions)}})}})}})},
             {"then", node_of(then)}}));
    };
    rule(action_names_where(
             [](VerbRow const& row) { return row.targets.target == TargetPresence::required; }),
         R"({"required": ["target"]})");
    rule(action_names_where(
             [](VerbRow const& row) { return row.targets.target == TargetPresence::forbidden; }),
         R"({"not": {"required": ["target"]}})");
    rule(action_names_where(
             [](VerbRow const& row) { return row.targets.between == TargetPresence::required; }),
         R"({"required": ["between"]})");
    rule(action_names_where([](VerbRow const& row) { return !row.has(VerbRow::undoable); }),
         R"({"not": {"required": ["for"]}})");
    rule(action_names_where([](VerbRow const& row) {
             DetailsRow const* const details = details_of(row.verb);
             return details != nullptr && details->hint != nullptr && !is_drop(row.verb);
         }),
         R"({"required": ["with"]})");
    for (VerbRow const& row : verb_rows())
        if (DetailsRow const* const details = details_of(row.verb)) {
            rule(array_node({text_node(std::string{row.name})}), "{}");
            member_named(all.items.back(), "then") = object_node(
                {{"properties", object_node({{"with", schema_of(*details->is.shape)}})}});
        }
    return object_node({{"allOf", std::move(all)}});
}

}  // namespace odradek::kafka
