// Decodes the objects of a scenario file according to their field tables.
#include "model/scenario/decoder.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/text/spelling.h"
#include "model/scenario/shapes.h"

namespace odradek::kafka {

// ---- Fields

Fields::Fields(Decoder& decoder, Node const& node, std::string_view what, Notes notes)
    : decoder_{decoder},
      node_{node},
      what_{what},
      notes_{notes},
      good_{decoder.is_object(node, what)}
{
}

Fields::~Fields()
{
    if (!good_ || forgiving_)
        return;
    for (Member const& member : node_.members) {
        bool const note = member.name.substr(0, 1) == "_" || member.name.substr(0, 2) == "x-";
        if (note && notes_ == Notes::ignored)
            continue;
        if (std::find(known_.begin(), known_.end(), member.name) != known_.end() ||
            std::find(refused_.begin(), refused_.end(), member.name) != refused_.end())
            continue;
        std::string hint = did_you_mean(nearest_names(member.name, known_));
        if (note)
            hint = "comment fields (\"_...\" and \"x-...\") are allowed only at the top level and "
                   "in steps, faults and workloads";
        else if (hint.empty() && !known_.empty())
            hint = fmt::format("the fields of {} are {}", what_, quoted_list(known_, "and"));
        else if (hint.empty())
            hint = fmt::format("{} has no fields", what_);
        decoder_.key_error(member, "unknown field", hint);
    }
}

Node const* Fields::get(std::string_view name)
{
    if (std::find(known_.begin(), known_.end(), name) == known_.end())
        known_.push_back(name);
    if (!good_)
        return nullptr;
    Member const* member = node_.member(name);
    return member == nullptr ? nullptr : &member->value;
}

Node const* Fields::need(std::string_view name, std::string suggestion)
{
    Node const* value = get(name);
    if (value == nullptr && good_)
        decoder_.error(node_, fmt::format("{} needs \"{}\"", what_, name), std::move(suggestion));
    return value;
}

void Fields::refuse(std::string_view name, std::string message, std::string suggestion)
{
    refused_.push_back(name);
    if (Member const* member = good_ ? node_.member(name) : nullptr)
        decoder_.key_error(*member, std::move(message), std::move(suggestion));
}

void Fields::pass_over(std::string_view name)
{
    refused_.push_back(name);
    if (Member const* member = good_ ? node_.member(name) : nullptr)
        decoder_.warning(member->value, fmt::format("\"{}\" has no effect", name), "remove it");
}

bool Fields::is_sound(std::string_view name) const
{
    return std::find(spoilt_.begin(), spoilt_.end(), name) == spoilt_.end();
}

// ---- Objects

bool Decoder::read(Node const& node, Shape const& shape, void* object)
{
    Fields fields{*this, node, shape.what,
                  shape.has_notes ? Fields::Notes::ignored : Fields::Notes::refused};
    return fields.good() && read(fields, shape, object);
}

namespace {

// The hint for a missing field, with "{}" replaced by the object's kind.
std::string hint_of(FieldRow const& field, Shape const& shape, void* object)
{
    std::string hint = field.hint;
    if (std::size_t const at = hint.find("{}"); shape.by_kind && at != std::string::npos)
        hint.replace(at, 2, name_of_choice(shape.fields.front(), shape.fields.front().in(object)));
    return hint;
}

}  // namespace

bool Decoder::read(Fields& fields, Shape const& shape, void* object)
{
    if (!shape.ways.empty())
        return read_one_way(fields, shape, object);
    bool is_valid = true;
    std::uint64_t kind = ~0ULL;
    for (FieldRow const& field : shape.fields) {
        if ((field.kinds & kind) == 0)
            continue;
        if (!field.has_effect) {
            fields.pass_over(field.name);
            continue;
        }
        if (field.name.empty()) {
            is_valid = read(fields, *field.shape, field.in(object)) && is_valid;
            continue;
        }
        Node const* const given = field.hint == nullptr
                                      ? fields.get(field.name)
                                      : fields.need(field.name, hint_of(field, shape, object));
        bool const is_invalid =
            given == nullptr ? field.hint != nullptr : !read(*given, field, field.in(object));
        if (is_invalid)
            fields.spoil(field.name);
        if (!shape.by_kind || &field != &shape.fields.front())
            continue;
        if (is_invalid) {
            fields.forgive();
            return false;
        }
        kind = shape.kind_of(object);
    }
    return is_valid && (shape.check == nullptr || shape.check(*this, fields, object));
}

bool Decoder::read(Node const& node, FieldRow const& field, void* member)
{
    auto const read_into = [&](Node const& value, void* into) {
        return field.shape != nullptr ? read(value, *field.shape, into)
                                      : field.type->read(*this, value, field, into);
    };
    Holder const* const holder = field.holder;
    if (holder == nullptr)
        return read_into(node, member);
    if (holder->many && !is_array(node, field.name))
        return false;
    bool all_valid = true;
    for (Node const& value : holder->many ? std::span{node.items} : std::span{&node, 1}) {
        if (read_into(value, holder->add(member)))
            continue;
        holder->drop(member);
        all_valid = false;
    }
    return all_valid;
}

// Reads exactly one alternative of a variant. Each alternative is identified by its first field.
bool Decoder::read_one_way(Fields& fields, Shape const& shape, void* variant)
{
    auto const first_field = [](Alternative const& alternative) {
        return alternative.shape->fields.front().name;
    };
    std::vector<std::string_view> given;
    Alternative const* chosen = nullptr;
    for (Alternative const& alternative : shape.ways)
        if (fields.get(first_field(alternative)) != nullptr) {
            given.push_back(first_field(alternative));
            chosen = &alternative;
        }
    if (given.size() > 1)
        error(fields.node(), fmt::format("{} are mutually exclusive", quoted_list(given, "and")),
              std::string{shape.example});
    else if (given.empty())
        error(fields.node(), std::string{shape.none}, std::string{shape.example});

    std::vector<std::string_view> seen;
    for (Alternative const& alternative : shape.ways)
        for (FieldRow const& field : alternative.shape->fields.subspan(1)) {
            std::vector<std::string_view> first_fields;  // The alternatives that have this field.
            for (Alternative const& other : shape.ways)
                for (FieldRow const& same : other.shape->fields)
                    if (same.name == field.name)
                        first_fields.push_back(first_field(other));
            bool const is_new = std::find(seen.begin(), seen.end(), field.name) == seen.end();
            seen.push_back(field.name);
            Node const* const value = fields.get(field.name);
            if (value != nullptr && is_new && given.size() == 1 &&
                std::find(first_fields.begin(), first_fields.end(), given.front()) ==
                    first_fields.end())
                error(*value,
                      fmt::format("\"{}\" cannot be used with \"{}\"", field.name, given.front()),
                      fmt::format("it applies only to {}", quoted_list(first_fields, "and")));
        }
    return given.size() == 1 && read(fields, *chosen->shape, chosen->make(variant));
}

// ---- Diagnostics

void Decoder::error(Node const& at, std::string message, std::string suggestion)
{
    diagnostics_.error(at.place, at.pointer, std::move(message), std::move(suggestion));
}

void Decoder::warning(Node const& at, std::string message, std::string suggestion)
{
    diagnostics_.add(Severity::warning, at.place, at.pointer, std::move(message),
                     std::move(suggestion));
}

void Decoder::doubt(Node const& at, std::string problem, std::string remedy)
{
    diagnostics_.doubt(at.place, at.pointer, std::move(problem), std::move(remedy));
}

void Decoder::not_simulated(Node const& at, std::string message, std::string suggestion)
{
    diagnostics_.add(Severity::error, at.place, at.pointer, std::move(message),
                     std::move(suggestion), true);
}

void Decoder::key_error(Member const& member, std::string message, std::string suggestion)
{
    diagnostics_.error(member.place, member.value.pointer, std::move(message),
                       std::move(suggestion));
}

void Decoder::tell_config_problems(Node const& given, std::vector<ConfigProblem> const& problems)
{
    for (ConfigProblem const& problem : problems) {
        Member const* const at = given.member(problem.key);
        diagnostics_.add(problem.severity, at == nullptr ? given.place : at->value.place,
                         at == nullptr ? given.pointer : at->value.pointer, problem.message,
                         problem.suggestion);
    }
}

bool Decoder::is_object(Node const& node, std::string_view what)
{
    if (node.kind == Node::Kind::object)
        return true;
    error(node, fmt::format("{} must be an object, not {}", what, kind_name(node.kind)));
    return false;
}

bool Decoder::is_array(Node const& node, std::string_view what)
{
    if (node.kind == Node::Kind::array)
        return true;
    error(node, fmt::format("{} must be an array, not {}", what, kind_name(node.kind)));
    return false;
}

Source Decoder::source_of(Node const& node) const
{
    Source source{
        .file = {}, .line = node.place.line, .column = node.place.column, .pointer = node.pointer};
    if (node.place.text >= 0)
        source.file = diagnostics_.name_of(node.place.text);
    return source;
}

std::string choices_text(std::vector<std::string_view> const& names, std::string_view given)
{
    std::string const hint = did_you_mean(nearest_names(given, names));
    return hint.empty() ? "use " + quoted_list(names) : hint;
}

Workload* Decoder::workload_named(std::string_view name)
{
    for (Workload& workload : scenario_.workloads)
        if (workload.name == name)
            return &workload;
    return nullptr;
}

}  // namespace odradek::kafka
