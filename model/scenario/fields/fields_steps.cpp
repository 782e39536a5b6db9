// `timeline` and `chaos` of a scenario file, which schedule actions.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "model/scenario/chaos_profiles.h"
#include "model/scenario/decoder.h"
#include "model/scenario/shapes.h"
#include "model/scenario/verbs.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

void refuse_zero_interval(Decoder& decoder, Fields& fields, DurationSpec const& every)
{
    if (fields.is_sound("every") && every.kind == DurationSpec::Kind::constant &&
        every.value.ns == 0)
        decoder.error(*fields.get("every"), "an interval of 0s would repeat forever",
                      "set \"every\" to a duration greater than zero");
}

// -- Triggers of steps

constexpr std::array at_fields{
    field<&At::at>("at", "Time at which the step fires, measured from the start of the run.")
        .needed(""),
};

bool check_at(Decoder& decoder, Fields& fields, At& at)
{
    decoder.happens(at.at, *fields.get("at"));
    return fields.is_sound("at");
}

constexpr std::array every_fields{
    field<&Every::every>("every", "Interval at which the step repeats.").needed(""),
    field<&Every::from>("from", "Time at which a step with `every` first fires."),
    field<&Every::until>(
        "until",
        "Time at which a step with `every` stops repeating. Default: the end of `run.duration`."),
    field<&Every::count>("count", "Maximum number of times that the step fires. Default: 1 with "
                                  "`when`, unlimited with `every`.")
        .from(1),
};

bool check_every(Decoder& decoder, Fields& fields, Every& every)
{
    refuse_zero_interval(decoder, fields, every.every);
    if (every.until && *every.until <= every.from)
        decoder.error(*fields.get("until"), "\"until\" must be later than \"from\"");
    if (Node const* from = fields.get("from"))
        decoder.happens(every.from, *from);
    return fields.is_sound("every");
}

constexpr std::array when_fields{
    field<&When::when>("when", "Condition that fires the step when it becomes true.").needed(""),
    field<&When::count>("count", "Maximum number of times that the step fires. Default: 1 with "
                                 "`when`, unlimited with `every`.")
        .from(1),
};

bool check_when(Decoder&, Fields& fields, When&) { return fields.is_sound("when"); }

constexpr std::array after_fields{
    field<&After::step>("after", "ID of another step. This step fires when that step has finished, "
                                 "including its `for` period.")
        .needed(""),
    field<&After::delay>("delay",
                         "Additional time to wait once the step named in `after` has finished."),
};

bool check_after_step(Decoder&, Fields& fields, After&) { return fields.is_sound("after"); }

constexpr Shape at_shape = shape<At, check_at>("a step", at_fields);
constexpr Shape every_shape = shape<Every, check_every>("a step", every_fields);
constexpr Shape when_shape = shape<When, check_when>("a step", when_fields);
constexpr Shape after_shape = shape<After, check_after_step>("a step", after_fields);

constexpr std::array kinds_of_trigger{
    alternative<Trigger, At>(at_shape),
    alternative<Trigger, Every>(every_shape),
    alternative<Trigger, When>(when_shape),
    alternative<Trigger, After>(after_shape),
};

constexpr Shape trigger_shape{.what = "a step",
                              .fields = {},
                              .ways = kinds_of_trigger,
                              .none = "this step has no trigger",
                              .example = R"(use exactly one of "at", "every", "when", "after")"};

// -- timeline

constexpr std::array step_fields{
    field<&Step::id>(
        "id", "Unique name by which other steps refer to this step, for example in `after`."),
    among<&Step::trigger>(trigger_shape),
    among<&Step::action>(action_shape),
    field<&Step::optional>("optional",
                           "If true, the step need not take effect. Otherwise a command is "
                           "inconclusive unless the step takes effect in one of its runs.")
        .quiet(),
};

bool check_step(Decoder& decoder, Fields& fields, Step& step)
{
    step.source = decoder.source_of(fields.node());
    std::vector<Step> const& timeline = decoder.scenario().timeline;
    if (!step.id.empty() && std::any_of(timeline.begin(), timeline.end(), [&](Step const& other) {
            return &other != &step && other.id == step.id;
        }))
        decoder.error(*fields.get("id"), fmt::format("duplicate step ID \"{}\"", step.id));
    return true;
}

// -- chaos.budget

constexpr std::array budget_fields{
    field<&Budget::brokers_down>(
        "brokersDown",
        "Maximum number of brokers that can be unavailable at the same time. Default: unlimited.")
        .within(0, 1'000'000),
    field<&Budget::controllers_down>("controllersDown",
                                     "Maximum number of controllers that can be unavailable at the "
                                     "same time. Default: unlimited.")
        .within(0, 1'000'000),
    field<&Budget::replicas_down_per_partition>(
        "replicasDownPerPartition", "Maximum number of replicas of any one partition that can be "
                                    "unavailable at the same time. Default: unlimited.")
        .within(0, 1'000'000),
    field<&Budget::keep_in_sync>("keepInSync",
                                 "Minimum number of in-sync replicas per partition that must keep "
                                 "their data and stay free of faults while another in-sync replica "
                                 "recovers from a power loss or disk wipe. Default: no minimum.")
        .within(0, 1'000'000),
    field<&Budget::keep_quorum>(
        "keepQuorum",
        "If true, skip faults that would leave the controller quorum without a majority."),
    field<&Budget::avoid_timeline_data_loss>(
        "avoidTimelineDataLoss",
        "If true, skip faults of servers that would come within two broker sessions of a "
        "power-loss or disk-wipe step with \"at\" in the timeline."),
};
constexpr Shape budget_shape = shape<Budget>("a budget", budget_fields);

// -- chaos.faults

constexpr std::array fault_fields{
    field<&Fault::every>(
        "every", "Interval between injections of this fault, as a duration or a distribution.")
        .needed("for example, { \"dist\": \"exponential\", \"mean\": \"8s\" }"),
    field<&Fault::when>(
        "when",
        "Condition to wait for after the `every` interval has elapsed. The fault is injected the "
        "next time it becomes true. The target \"there\" selects the process that triggered it."),
    field<&Fault::limit>("limit",
                         "Maximum number of times that this fault is injected. Default: unlimited.")
        .from(1),
    among<&Fault::action>(action_shape),
};

bool check_fault(Decoder& decoder, Fields& fields, Fault& fault)
{
    fault.source = decoder.source_of(fields.node());
    refuse_zero_interval(decoder, fields, fault.every);
    Verb const verb = fault.action.verb;
    if (verb_row(verb).ends_by_itself())
        decoder.error(fields.node(),
                      fmt::format("\"{}\" is allowed only in \"timeline\"", to_string(verb)),
                      "in \"chaos\", use \"shutdown\" with \"for\" to restart servers");
    return fields.is_sound("every");
}

constexpr Shape fault_shape = shape<Fault, check_fault>("a fault", fault_fields).notes();

// -- chaos

// Valid profiles other than "none" were expanded before decoding.
constexpr FieldType profile_type{
    [](Decoder& decoder, Node const& node, FieldRow const&, void*) {
        std::vector<std::string_view> names{"none"};
        for (ChaosProfile const& known : chaos_profiles())
            names.push_back(known.name);
        auto const name = decoder.string(node);
        if (name && *name != "none")
            decoder.error(node, fmt::format("unknown chaos profile \"{}\"", *name),
                          choices_text(names, *name));
        return name == "none";
    },
    [](FieldRow const&, void const*) { return text_node("none"); }, "#chaosProfile"};

constexpr std::array chaos_fields{
    several("profile",
            "Predefined set of faults with a budget. Entries of `faults` are added to the profile, "
            "and other fields override it.",
            profile_type),
    field<&Chaos::from>("from", "Time at which random fault injection starts."),
    field<&Chaos::until>(
        "until", "Time at which random fault injection ends. Default: the end of `run.duration`.")
        .varies(),
    field<&Chaos::swarm>(
        "swarm", "If true, each seed enables a random subset of the faults (swarm testing)."),
    field<&Chaos::rotate>("rotate", "Interval after which a new subset of the faults is chosen. "
                                    "Requires `swarm`. Default: the subset never changes."),
    field<&Chaos::budget>(
        "budget", "Limits on simultaneous failures. A fault that would exceed a limit is skipped.")
        .as(budget_shape),
    field<&Chaos::faults>(
        "faults",
        "Faults to inject repeatedly. Each has an interval (`every`) and an action (`do`).")
        .as(fault_shape),
};

bool check_chaos(Decoder& decoder, Fields& fields, Chaos& chaos)
{
    chaos.source = decoder.source_of(fields.node());
    Node const* const from = fields.get("from");
    Node const* const until = fields.get("until");
    if (until == nullptr)
        chaos.until = decoder.scenario().run.duration;
    if (from != nullptr)
        decoder.happens(chaos.from, *from);
    if (fields.is_sound("from") && fields.is_sound("until") && chaos.until <= chaos.from)
        decoder.error(
            until != nullptr  ? *until
            : from != nullptr ? *from
                              : fields.node(),
            fmt::format("chaos must start before it ends, but \"from\" is {} and \"until\" is {}",
                        duration_text(chaos.from), duration_text(chaos.until)));
    if (Node const* rotate = fields.get("rotate"); rotate != nullptr && !chaos.swarm)
        decoder.error(*rotate, "\"rotate\" requires swarm testing", "set \"swarm\": true");
    return true;
}

}  // namespace

Shape const step_shape = shape<Step, check_step>("a step", step_fields).notes();
Shape const chaos_shape = shape<Chaos, check_chaos>("chaos", chaos_fields);

}  // namespace odradek::kafka
