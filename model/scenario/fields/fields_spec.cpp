// Distributions of durations: { "dist": "lognormal", "median": "2ms", "p99": "9ms" }. A duration
// alone is a constant.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "model/scenario/decoder.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

using SpecKind = DurationSpec::Kind;

constexpr char const* distribution_parameter_hint =
    "it is a required parameter of the {} distribution";

// -- The parts of a mix

struct PartOfMix {
    std::uint64_t weight{0};
    DurationSpec distribution;
};

constexpr std::array part_fields{
    field<&PartOfMix::weight>("weight",
                              "Relative probability of choosing this component of the mix.")
        .as(types::share)
        .needed(""),
    field<&PartOfMix::distribution>("is", "Duration or distribution of this component of the mix.")
        .needed(""),
};

bool check_part(Decoder& decoder, Fields& fields, PartOfMix& part)
{
    if (fields.is_sound("weight") && part.weight == 0)
        decoder.error(*fields.get("weight"), "the weight must be greater than zero");
    return fields.is_sound();
}

constexpr Shape part_shape = shape<PartOfMix, check_part>("a component of a mix", part_fields);

bool read_parts(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& spec = *static_cast<DurationSpec*>(into);
    if (!decoder.is_array(node, "of"))
        return false;
    if (node.items.empty())
        decoder.error(node, "a mix needs at least one component");
    for (Node const& item : node.items) {
        PartOfMix part;
        if (!decoder.read(item, part_shape, &part))
            return false;
        spec.of.push_back(std::move(part.distribution));
        spec.weights.push_back(part.weight);
    }
    return !node.items.empty();
}

Node write_parts(FieldRow const&, void const* from)
{
    auto const& spec = *static_cast<DurationSpec const*>(from);
    std::vector<Node> parts;
    for (std::size_t i = 0; i < spec.of.size(); ++i) {
        PartOfMix const part{spec.weights[i], spec.of[i]};
        parts.push_back(write(part_shape, &part));
    }
    return array_node(std::move(parts));
}

constexpr FieldType parts_of_mix{read_parts, write_parts,
                                 R"({"type": "array", "minItems": 1, "items":
    {"type": "object", "required": ["weight", "is"], "additionalProperties": false, "properties":
      {"weight": {"type": "number", "exclusiveMinimum": 0,
        "description": "Relative probability of choosing this component of the mix."},
       "is": {"$ref": "#/definitions/durDist",
        "description": "Duration or distribution of this component of the mix."}}}})"};

// -- A distribution

constexpr std::array spec_fields{
    field<&DurationSpec::kind>(
        "dist", "Type of the distribution, with its required fields: \"constant\" (`value`), "
                "\"uniform\" (`min`, `max`), \"exponential\" (`mean`), \"normal\" (`mean`, "
                "`stddev`), \"lognormal\" (`median`, `p99`), \"pareto\" (`min`, `alpha`), "
                "\"empirical\" (`values`) or \"mix\" (`of`).")
        .words("constant uniform exponential normal lognormal pareto empirical mix")
        .needed("for example, { \"dist\": \"uniform\", \"min\": \"1ms\", \"max\": \"5ms\" }"),
    field<&DurationSpec::value>("value", "Duration of a constant distribution.")
        .needed(distribution_parameter_hint)
        .only(SpecKind::constant),
    field<&DurationSpec::min>("min", "Minimum duration. Required for uniform and Pareto "
                                     "distributions; other distributions are clamped to it.")
        .needed(distribution_parameter_hint)
        .only(SpecKind::uniform, SpecKind::pareto),
    field<&DurationSpec::max>("max", "Maximum duration. Required for a uniform distribution; other "
                                     "distributions are clamped to it.")
        .needed(distribution_parameter_hint)
        .only(SpecKind::uniform),
    field<&DurationSpec::mean>("mean", "Mean of an exponential or normal distribution.")
        .needed(distribution_parameter_hint)
        .only(SpecKind::exponential, SpecKind::normal),
    field<&DurationSpec::stddev>("stddev", "Standard deviation of a normal distribution.")
        .needed(distribution_parameter_hint)
        .only(SpecKind::normal),
    field<&DurationSpec::median>("median", "Median of a lognormal distribution.")
        .needed(distribution_parameter_hint)
        .only(SpecKind::lognormal),
    field<&DurationSpec::p99>("p99", "99th percentile of a lognormal distribution.")
        .needed(distribution_parameter_hint)
        .only(SpecKind::lognormal),
    field<&DurationSpec::alpha_thousandths>(
        "alpha", "Shape parameter of a Pareto distribution. Smaller values give a heavier tail.")
        .as(types::thousandths)
        .within(1, 1'000'000)
        .needed("specify the shape parameter, such as 1.16")
        .only(SpecKind::pareto),
    field<&DurationSpec::values>(
        "values", "Durations from which an empirical distribution picks one at random.")
        .needed("specify an array of durations")
        .only(SpecKind::empirical),
    field<&DurationSpec::weights>(
        "weights", "Relative probability of each entry of `values`. Default: equal weights.")
        .as(types::share)
        .quiet()
        .only(SpecKind::empirical),
    several("of", "Components of a mix. Each sample comes from one component, chosen by weight.",
            parts_of_mix)
        .needed("specify an array of { \"weight\": 98, \"is\": ... }")
        .only(SpecKind::mix),
    // For the other distributions, these fields only clamp the samples.
    field<&DurationSpec::min>("min", "Minimum duration, to which shorter samples are clamped.")
        .but(SpecKind::uniform, SpecKind::pareto),
    field<&DurationSpec::max>("max", "Maximum duration, to which longer samples are clamped.")
        .but(SpecKind::uniform),
};

// Checks the parameters against each other. Returns the error, or an empty string.
std::string distribution_problem(DurationSpec const& spec)
{
    if (spec.kind == SpecKind::lognormal && (spec.median.ns < 1 || spec.p99 < spec.median))
        return "the median of a lognormal distribution must be greater than zero and at most p99";
    if (spec.kind == SpecKind::pareto && spec.min->ns < 1)
        return "the min of a Pareto distribution must be greater than zero";
    if (!spec.weights.empty() && std::all_of(spec.weights.begin(), spec.weights.end(),
                                             [](std::uint64_t weight) { return weight == 0; }))
        return "at least one weight must be greater than zero";
    if (spec.min && spec.max && *spec.max < *spec.min)
        return fmt::format("max ({}) is less than min ({})", duration_text(*spec.max),
                           duration_text(*spec.min));
    return {};
}

bool check_spec(Decoder& decoder, Fields& fields, DurationSpec& spec)
{
    if (!fields.is_sound())
        return false;
    std::size_t const values = spec.values.size();
    std::size_t const weights = spec.weights.size();
    Node const* const given = spec.kind == SpecKind::empirical ? fields.get("weights") : nullptr;
    if (spec.kind == SpecKind::empirical && values == 0)
        decoder.error(*fields.get("values"), "an empirical distribution needs at least one value");
    else if (given != nullptr && weights != values)
        decoder.error(
            *given,
            fmt::format("expected one weight per value, but found {} weight{} for {} value{}",
                        weights, weights == 1 ? "" : "s", values, values == 1 ? "" : "s"));
    else if (std::string const problem = distribution_problem(spec); !problem.empty())
        decoder.error(fields.node(), problem);
    else
        return true;
    return false;
}

bool read_spec(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    DurationSpec spec;
    bool const is_valid = node.kind == Node::Kind::object
                              ? decoder.read(node, spec_shape, &spec)
                              : types::duration.read(decoder, node, field, &spec.value);
    if (is_valid)
        *static_cast<DurationSpec*>(into) = std::move(spec);
    return is_valid;
}

Node write_spec(FieldRow const&, void const* from)
{
    auto const& spec = *static_cast<DurationSpec const*>(from);
    return spec.kind == SpecKind::constant && !spec.min && !spec.max
               ? text_node(duration_text(spec.value))
               : write(spec_shape, &spec);
}

}  // namespace

Shape const spec_shape = shape<DurationSpec, check_spec>("a distribution", spec_fields).kinds();

namespace types {
FieldType const spec{read_spec, write_spec, "#durDist"};
}  // namespace types

}  // namespace odradek::kafka
