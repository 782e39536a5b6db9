#include "model/scenario/input/variants.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/trace/one_line.h"

namespace odradek::kafka {

namespace {

constexpr std::size_t max_variants = 10'000;

std::string variant_value_text(Node const& value)
{
    return sim::one_line(value.kind == Node::Kind::string ? value.text : to_json_text(value));
}

// Lists "acks=1" for each innermost member of `value` that not all the values have.
std::vector<std::string> distinct_members(std::string const& name,
                                          std::vector<Node const*> const& all, Node const& value)
{
    std::vector<std::string> found;
    for (Member const& member : value.members) {
        std::vector<Node const*> others;
        for (Node const* const other : all)
            if (Member const* const same = other->member(member.name))
                others.push_back(&same->value);
        std::string const text = variant_value_text(member.value);
        auto const is_equal = [&](Node const* other) { return variant_value_text(*other) == text; };
        if (others.size() != all.size() || !std::ranges::all_of(others, is_equal))
            found.append_range(distinct_members(member.name, others, member.value));
    }
    if (found.empty())
        found.push_back(fmt::format("{}={}", name, variant_value_text(value)));
    return found;
}

// A value is named by its first distinct member, or by all of them if another has the same first.
std::vector<Member> generated_choices(std::string const& field, std::vector<Node> const& values)
{
    std::vector<Node const*> all;
    all.reserve(values.size());
    for (Node const& value : values)
        all.push_back(&value);
    std::vector<std::vector<std::string>> members;
    std::map<std::string, int> uses;
    for (Node const& value : values)
        ++uses[members.emplace_back(distinct_members(field, all, value)).front()];
    std::vector<Member> choices;
    for (std::size_t i = 0; i < values.size(); ++i) {
        std::size_t const count = uses[members[i].front()] == 1 ? 1 : members[i].size();
        choices.push_back({fmt::format("{}", fmt::join(std::span{members[i]}.first(count), ",")),
                           values[i].place, values[i]});
    }
    return choices;
}

// A comma separates the names of axes, and --variant also takes a number.
bool is_variant_name(std::string_view name)
{
    auto const is_digit = [](char c) { return c >= '0' && c <= '9'; };
    auto const is_allowed = [&](char c) {
        return is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
               std::string_view{"-_.=+"}.contains(c);
    };
    return std::ranges::all_of(name, is_allowed) && !std::ranges::all_of(name, is_digit) &&
           !name.starts_with('-');
}

void check_named_choice(std::string_view pointer, Member const& choice, Diagnostics& diagnostics)
{
    if (!is_variant_name(choice.name))
        diagnostics.error(choice.place, choice.value.pointer,
                          fmt::format("{} is not a name for a variant", json_quoted(choice.name)),
                          "use letters, digits and - _ . = +, but not only digits, and no leading "
                          "hyphen");
    if (!pointer.empty())
        return;
    if (choice.value.kind != Node::Kind::object)
        diagnostics.error(choice.value.place, choice.value.pointer,
                          fmt::format("a patch for the whole scenario must be an object, not {}",
                                      kind_name(choice.value.kind)),
                          "use {} for a variant that changes nothing");
    for (char const* const field : {"sweep", "extends"})
        if (Member const* const nested = choice.value.member(field))
            diagnostics.error(nested->place, nested->value.pointer,
                              fmt::format("a variant cannot change \"{}\"", field),
                              "move it to the top level of the file");
}

bool is_valid_axis(Node const& root, Member const& axis, Diagnostics& diagnostics)
{
    bool const is_named = !axis.value.members.empty();
    if (!pointer_steps(axis.name) || (axis.name.empty() && !is_named)) {
        diagnostics.error(axis.place, axis.value.pointer,
                          fmt::format("\"{}\" is not a JSON pointer", axis.name),
                          "start it with a slash, as in \"/run/kafka\"");
        return false;
    }
    // Only the last segment can be new, so that a misspelled one adds no topic or workload.
    std::string const parent = axis.name.substr(0, axis.name.rfind('/'));
    Node const* const owner = value_at(root, parent);
    if (value_at(root, axis.name) == nullptr &&
        (owner == nullptr || owner->kind != Node::Kind::object)) {
        diagnostics.error(
            axis.place, axis.value.pointer,
            fmt::format("the scenario has no value at {}", owner == nullptr ? parent : axis.name),
            "add it to the scenario first, because a sweep can only add a key to an existing "
            "object");
        return false;
    }
    if (!is_named && axis.value.items.empty()) {
        diagnostics.error(axis.value.place, axis.value.pointer,
                          "a sweep needs an array of values, or an object with named variants",
                          R"(for example, ["1", "all"] or { "fast": "1", "safe": "all" })");
        return false;
    }
    for (Member const& choice : axis.value.members)
        check_named_choice(axis.name, choice, diagnostics);
    return true;
}

// Whether the file or a variant gives the place a value.
bool has_value_in_any_variant(Node const& root, std::string const& pointer)
{
    auto const sets_it = [&](Member const& axis) {
        auto const has_value = [&](Node const& choice) {
            Node const* const value = value_at(choice, pointer.substr(axis.name.size()));
            return value != nullptr && value->kind != Node::Kind::null;
        };
        return (pointer + "/").starts_with(axis.name + "/") &&
               (std::ranges::any_of(axis.value.items, has_value) ||
                std::ranges::any_of(axis.value.members, has_value, &Member::value));
    };
    return value_at(root, pointer) != nullptr ||
           std::ranges::any_of(root.member("sweep")->value.members, sets_it);
}

// A misspelled key would leave the variant equal to the file.
void check_removals(Node const& root, std::string const& pointer, Node const& patch,
                    Diagnostics& diagnostics)
{
    if (patch.kind == Node::Kind::null && !has_value_in_any_variant(root, pointer))
        diagnostics.error(patch.place, patch.pointer,
                          fmt::format("null removes {}, but no variant has that key", pointer),
                          "correct the key, or delete this entry");
    for (Member const& member : patch.members)
        check_removals(root, pointer + member.value.pointer.substr(member.value.pointer.rfind('/')),
                       member.value, diagnostics);
}

// Returns false if the value has no place. As in RFC 7396, null can only remove a key.
bool patch_value_at(Node& root, std::string const& pointer, Node const& patch)
{
    Node const* const old = value_at(root, pointer);
    if (patch.kind != Node::Kind::null || pointer.empty())
        return put_value(root, pointer, merge_patch(old == nullptr ? Node{} : *old, patch));
    if (old == nullptr)
        return true;
    std::string const parent = pointer.substr(0, pointer.rfind('/'));
    Node owner = *value_at(root, parent);
    leave_out(owner, pointer_steps(pointer)->back());
    return owner.kind == Node::Kind::object && put_value(root, parent, std::move(owner));
}

}  // namespace

Variants::Variants(Node const& root, Diagnostics& diagnostics) : names_(1)
{
    Member const* const sweep = root.member("sweep");
    if (sweep == nullptr)
        return;
    if (sweep->value.kind != Node::Kind::object)
        diagnostics.error(
            sweep->value.place, "/sweep",
            fmt::format("sweep must be an object, not {}", kind_name(sweep->value.kind)),
            R"(for example, { "/run/kafka": ["3.9", "4.0"] })");
    std::size_t count = 1;
    for (Member const& axis : sweep->value.members) {
        if (!is_valid_axis(root, axis, diagnostics))
            continue;
        Node const& values = axis.value;
        for (Member const& choice : values.members)
            check_removals(root, axis.name, choice.value, diagnostics);
        count *= values.members.size() + values.items.size();
        if (count > max_variants) {
            diagnostics.error(axis.place, values.pointer,
                              fmt::format("this sweep has more than {} variants", max_variants));
            axes_.clear();
            return;
        }
        bool const is_named = values.kind == Node::Kind::object;
        axes_.push_back({axis.name, is_named,
                         is_named
                             ? values.members
                             : generated_choices(pointer_steps(axis.name)->back(), values.items)});
    }
    names_.resize(count);
    std::set<std::string> taken;
    for (std::size_t variant = 0; variant < count; ++variant) {
        std::string& name = names_[variant];
        for (Member const* const choice : choices_of(variant))
            name += (name.empty() ? "" : ",") + choice->name;
        while (!taken.insert(name).second)  // Such as for a value that is listed twice.
            name += fmt::format("#{}", variant);
    }
}

std::vector<Member const*> Variants::choices_of(std::size_t variant) const
{
    std::vector<Member const*> chosen(axes_.size());
    for (std::size_t i = axes_.size(); i-- > 0; variant /= axes_[i].choices.size())
        chosen[i] = &axes_[i].choices[variant % axes_[i].choices.size()];
    return chosen;
}

Node Variants::tree(std::size_t variant, Node root, Diagnostics& diagnostics) const
{
    std::vector<Member const*> const chosen = choices_of(variant);
    for (std::size_t i = 0; i < axes_.size(); ++i) {
        Node const& value = chosen[i]->value;
        std::string const& pointer = axes_[i].pointer;
        if (!axes_[i].is_named)
            put_value(root, pointer, value);
        else if (!patch_value_at(root, pointer, value))
            diagnostics.error(value.place, value.pointer,
                              fmt::format("this variant cannot be applied at {}", pointer),
                              "vary the enclosing object or array instead");
    }
    return root;
}

bool is_in_other_variants(Node const& variant, std::string const& pointer)
{
    Member const* const sweep = variant.member("sweep");
    if (sweep == nullptr || !pointer.starts_with('/'))
        return false;
    std::string absent = pointer;  // The outermost missing value.
    while (value_at(variant, absent.substr(0, absent.rfind('/'))) == nullptr)
        absent.erase(absent.rfind('/'));
    return std::ranges::any_of(sweep->value.members, [&](Member const& axis) {
        auto const find = [&](Node const& choice, std::string const& place) {
            return (place + "/").starts_with(axis.name + "/")
                       ? value_at(choice, place.substr(axis.name.size()))
                       : nullptr;
        };
        auto const sets_or_removes = [&](Node const& choice) {
            Node const* const outer = find(choice, absent);
            return find(choice, pointer) != nullptr ||
                   (outer != nullptr && outer->kind == Node::Kind::null);
        };
        return std::ranges::any_of(axis.value.items, sets_or_removes) ||
               std::ranges::any_of(axis.value.members, sets_or_removes, &Member::value);
    });
}

Node extended_scenario(Node base, Node const& file)
{
    Node merged = merge_patch(std::move(base), file);
    if (Member const* const sweep = file.member("sweep"))
        for (Member const& axis : sweep->value.members)
            if (axis.value.kind == Node::Kind::object)
                member_named(member_named(merged, "sweep"), axis.name) = axis.value;
    return merged;
}

}  // namespace odradek::kafka
