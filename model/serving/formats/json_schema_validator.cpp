#include "model/serving/formats/json_schema_validator.h"

#include <algorithm>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "model/serving/formats/exact_number.h"
#include "model/serving/formats/json_schema_assertions.h"
#include "model/serving/formats/json_values.h"
#include "model/serving/formats/program_text.h"

namespace odradek::kafka::serving {

namespace {

constexpr std::string_view dynamic_reference_keywords = " $dynamicRef $recursiveRef ";

JsonSchemaDraft first_draft_with(std::string_view keyword)
{
    if (is_one_of_words(" const contains propertyNames ", keyword))
        return JsonSchemaDraft::draft_6;
    if (is_one_of_words(" prefixItems unevaluatedItems unevaluatedProperties minContains "
                        "maxContains dependentRequired dependentSchemas ",
                        keyword))
        return JsonSchemaDraft::draft_2019;
    return keyword == "if" ? JsonSchemaDraft::draft_7 : JsonSchemaDraft::draft_4;
}

}  // namespace

struct SubschemaResult {
    std::vector<JsonMismatch> mismatches;
    std::set<std::size_t> evaluated;  // Indexes of the value's items or members.
    bool is_uncertain{false};         // The result depends on an unchecked rule.
    bool has_wrong_type{false};

    bool may_fit() const { return mismatches.empty(); }
    bool fits() const { return may_fit() && !is_uncertain; }
    // Ranks failed alternatives; the smallest is the closest match.
    auto distance() const
    {
        auto const definite_mismatches =
            std::ranges::count(mismatches, false, &JsonMismatch::is_template_placeholder);
        return std::tuple{definite_mismatches != 0, has_wrong_type, definite_mismatches,
                          mismatches.size()};
    }
};

// Applies one subschema to one part of the value.
class JsonSchemaValidator::Evaluation {
public:
    struct Context {
        JsonSchemaValidator const* validator;
        JsonSchemaDocument const* document;
        std::size_t* steps;
        std::size_t depth;
    };

    Evaluation(Context context, Node const& schema, Node const& value, std::string pointer)
        : context_(context), schema_(schema), value_(value), pointer_(std::move(pointer))
    {
        constexpr std::size_t max_steps = 2'000'000;
        if (++context_.depth > 6 * max_value_depth || ++*context_.steps > max_steps)
            throw FormatLimitError("its $ref chains are circular, or too long");
    }

    SubschemaResult run() &&
    {
        if (schema_.kind != Node::Kind::object && schema_.kind != Node::Kind::boolean)
            throw FormatError(
                fmt::format("the schema is invalid: {} is no subschema", json_excerpt(schema_)));
        if (schema_.kind == Node::Kind::boolean && !schema_.truth)
            fail("the schema does not allow it");
        Member const* const reference = keyword("$ref");
        if (reference != nullptr)
            follow(json_schema_argument(*reference, Node::Kind::string));
        if (reference != nullptr && is_old_draft())
            return std::move(result_);
        for (Member const& member : schema_.members)
            if (is_in_draft(member.name))
                check_keyword(member);
        if (value_.kind == Node::Kind::string)
            check_string();
        else if (value_.kind == Node::Kind::array)
            check_array();
        else if (value_.kind == Node::Kind::object)
            check_object();
        return std::move(result_);
    }

private:
    bool is_old_draft() const { return context_.document->draft() < JsonSchemaDraft::draft_2019; }

    bool is_in_draft(std::string_view name) const
    {
        return context_.document->draft() >= first_draft_with(name);
    }

    Member const* keyword(std::string_view name) const
    {
        Member const* const found = schema_.member(name);
        return found != nullptr && is_in_draft(name) ? found : nullptr;
    }

    // An absent keyword has an empty argument.
    Node const& argument(std::string_view name, Node::Kind kind) const
    {
        static Node const empty{};
        Member const* const found = keyword(name);
        return found != nullptr ? json_schema_argument(*found, kind) : empty;
    }

    void fail(std::string problem)
    {
        result_.mismatches.push_back(
            {pointer_, std::move(problem), placeholder_number(value_).has_value()});
    }

    SubschemaResult attempt(Node const& schema) const
    {
        return Evaluation(context_, schema, value_, pointer_).run();
    }

    void adopt(SubschemaResult other)
    {
        constexpr std::size_t max_mismatches = 100;
        for (JsonMismatch& mismatch : other.mismatches)
            if (result_.mismatches.size() < max_mismatches)
                result_.mismatches.push_back(std::move(mismatch));
        result_.evaluated.merge(other.evaluated);
        result_.is_uncertain |= other.is_uncertain;
        result_.has_wrong_type |= other.has_wrong_type;
    }

    SubschemaResult attempt_part(Node const& schema, std::size_t index) const
    {
        bool const is_item = value_.kind == Node::Kind::array;
        Node const& part = is_item ? value_.items[index] : value_.members[index].value;
        std::string const step = is_item ? std::to_string(index) : value_.members[index].name;
        auto result = Evaluation(context_, schema, part, child_pointer(pointer_, step)).run();
        result.evaluated = {index};
        result.has_wrong_type = false;
        return result;
    }

    void follow(Node const& link)
    {
        auto const* const reference = context_.document->reference_at(link);
        if (reference != nullptr && reference->is_meta_schema) {
            result_.is_uncertain = true;
            return;
        }
        for (JsonSchemaDocument const& document : context_.validator->documents_) {
            if (reference == nullptr ||
                (reference->file.empty() ? &document != context_.document
                                         : document.name() != reference->file))
                continue;
            Context other = context_;
            other.document = &document;
            if (Node const* const target = document.find(*reference))
                return adopt(Evaluation(other, *target, value_, pointer_).run());
        }
        throw FormatError(fmt::format(
            "the $ref to \"{}\" has no target",
            printable_line(reference != nullptr ? reference->written : link.text, 200)));
    }

    void check_keyword(Member const& member)
    {
        std::string const& name = member.name;
        if (name == "allOf") {
            for (Node const& part : json_schema_argument(member, Node::Kind::array).items)
                adopt(attempt(part));
        } else if (name == "anyOf" || name == "oneOf") {
            check_alternatives(member);
        } else if (name == "not" || name == "if") {
            check_condition(member);
        } else if (is_one_of_words(dynamic_reference_keywords, name)) {
            result_.is_uncertain = true;
        } else if (auto problem = json_assertion_problem(schema_, member, value_);
                   !problem.empty()) {
            result_.has_wrong_type |= name == "type";
            fail(std::move(problem));
        }
    }

    void check_alternatives(Member const& member)
    {
        std::optional<SubschemaResult> closest;
        std::size_t certain = 0;
        bool may_fit = false;
        for (Node const& alternative : json_schema_argument(member, Node::Kind::array).items) {
            SubschemaResult result = attempt(alternative);
            certain += result.fits() ? 1 : 0;
            may_fit |= result.may_fit();
            if (result.may_fit())
                adopt(std::move(result));
            else if (!closest || result.distance() < closest->distance())
                closest = std::move(result);
        }
        if (!may_fit && closest)
            adopt(std::move(*closest));
        else if (certain > 1 && member.name == "oneOf")
            fail(fmt::format("it fits {} alternatives of \"oneOf\"", certain));
    }

    void check_condition(Member const& member)
    {
        SubschemaResult condition = attempt(member.value);
        bool const holds = condition.may_fit();
        if (holds && condition.is_uncertain) {
            result_.is_uncertain = true;
        } else if (member.name == "if") {
            if (holds)
                adopt(std::move(condition));
            if (Member const* const branch = keyword(holds ? "then" : "else"))
                adopt(attempt(branch->value));
        } else if (holds) {
            fail(R"(it fits the schema under "not")");
        }
    }

    bool search(std::string const& pattern, std::string const& text) const
    {
        auto const& all = context_.validator->patterns_;
        auto const found = all.find(pattern);
        return found != all.end() ? found->second(text)
                                  : compile_json_schema_pattern(pattern)(text);
    }

    void check_string()
    {
        if (std::string const& pattern = argument("pattern", Node::Kind::string).text;
            !pattern.empty() && !search(pattern, value_.text))
            fail(fmt::format("{} does not match the pattern {}", json_excerpt(value_),
                             printable_line(pattern, 200)));
        // From 2019-09 on, a format is only an annotation.
        if (std::string const format = json_member_text(schema_, "format");
            is_old_draft() && !has_json_schema_format(value_.text, format))
            fail(fmt::format("{} is not a {} of RFC 3339", json_excerpt(value_), format));
    }

    void check_array()
    {
        Node const* leading = &argument("prefixItems", Node::Kind::array);
        Member const* rest = keyword("items");
        if (rest != nullptr && rest->value.kind == Node::Kind::array)
            leading = &std::exchange(rest, keyword("additionalItems"))->value;
        for (std::size_t i = 0; i < value_.items.size(); ++i)
            if (i < leading->items.size())
                adopt(attempt_part(leading->items[i], i));
            else if (rest != nullptr)
                adopt(attempt_part(rest->value, i));
        if (Member const* const contains = keyword("contains"))
            check_contains(contains->value);
        check_unevaluated("unevaluatedItems", value_.items.size());
    }

    void check_contains(Node const& wanted)
    {
        std::int64_t possible = 0;
        std::int64_t certain = 0;
        for (std::size_t i = 0; i < value_.items.size(); ++i)
            if (SubschemaResult item = attempt_part(wanted, i); item.may_fit()) {
                ++possible;
                certain += item.fits() ? 1 : 0;
                adopt(std::move(item));
            }
        auto const bound = [&](char const* name, std::int64_t fallback) {
            auto const number = ExactNumber::parse(argument(name, Node::Kind::number).text);
            return number ? number->to_integer().value_or(INT64_MAX) : fallback;
        };
        if (possible < bound("minContains", 1))
            fail(R"(too few of its items fit "contains")");
        else if (certain > bound("maxContains", INT64_MAX))
            fail(R"(too many of its items fit "contains")");
    }

    void check_object()
    {
        for (std::size_t i = 0; i < value_.members.size(); ++i) {
            check_member(i);
            if (Member const* const names = keyword("propertyNames"))
                check_member_name(names->value, value_.members[i].name);
        }
        require_members(argument("required", Node::Kind::array));
        for (char const* const name : {"dependencies", "dependentRequired", "dependentSchemas"})
            for (Member const& dependency : argument(name, Node::Kind::object).members) {
                if (value_.member(dependency.name) == nullptr)
                    continue;
                if (dependency.value.kind == Node::Kind::array)
                    require_members(dependency.value);
                else
                    adopt(attempt(dependency.value));
            }
        check_unevaluated("unevaluatedProperties", value_.members.size());
    }

    void check_member(std::size_t index)
    {
        std::string const& name = value_.members[index].name;
        Member const* const declared = argument("properties", Node::Kind::object).member(name);
        bool is_known = declared != nullptr;
        if (is_known)
            adopt(attempt_part(declared->value, index));
        for (Member const& pattern : argument("patternProperties", Node::Kind::object).members) {
            if (!search(pattern.name, name))
                continue;
            is_known = true;
            adopt(attempt_part(pattern.value, index));
        }
        if (Member const* const rest = keyword("additionalProperties");
            rest != nullptr && !is_known)
            adopt(attempt_part(rest->value, index));
    }

    void check_member_name(Node const& schema, std::string const& name)
    {
        auto result =
            Evaluation(context_, schema, text_node(name), child_pointer(pointer_, name)).run();
        for (JsonMismatch& mismatch : result.mismatches)
            mismatch.problem.insert(0, "its name is invalid: ");
        adopt(std::move(result));
    }

    void require_members(Node const& names)
    {
        for (Node const& name : names.items)
            if (value_.member(name.text) == nullptr)
                result_.mismatches.push_back(
                    {child_pointer(pointer_, name.text), "it is required, but missing"});
    }

    void check_unevaluated(std::string_view name, std::size_t parts)
    {
        if (Member const* const rest = keyword(name); rest != nullptr && !result_.is_uncertain)
            for (std::size_t i = 0; i < parts; ++i)
                if (!result_.evaluated.contains(i))
                    adopt(attempt_part(rest->value, i));
    }

    Context context_;
    Node const& schema_;
    Node const& value_;
    std::string pointer_;
    SubschemaResult result_;
};

JsonSchemaValidator::JsonSchemaValidator(std::vector<SchemaFile> const& files)
{
    for (SchemaFile const& file : files)
        for (std::string const& pattern : documents_.emplace_back(file).patterns())
            patterns_.try_emplace(pattern, compile_json_schema_pattern(pattern));
}

std::vector<JsonMismatch> JsonSchemaValidator::validate(Node const& value) const
{
    std::size_t steps = 0;
    JsonSchemaDocument const& own = documents_.back();
    return Evaluation({this, &own, &steps, 0}, own.root(), value, "").run().mismatches;
}

std::vector<UncheckedRule> JsonSchemaValidator::unchecked_rules() const
{
    std::set<UncheckedRule> rules;
    for (JsonSchemaDocument const& document : documents_) {
        for (std::string const& keyword : document.keywords())
            if (is_one_of_words(dynamic_reference_keywords, keyword))
                rules.insert({keyword, "dynamic references are not supported"});
            else if (document.draft() < first_draft_with(keyword))
                rules.insert({keyword, R"(name a newer draft in "$schema")"});
        for (auto const& reference : document.references())
            if (reference.is_meta_schema)
                rules.insert({printable_line(reference.written, 200), "it is not fetched"});
    }
    return {rules.begin(), rules.end()};
}

}  // namespace odradek::kafka::serving
