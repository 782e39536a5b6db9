#include "tools/cli/runner/results/violation_causes.h"

#include <algorithm>
#include <iterator>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "model/base/catalog/laws.h"
#include "model/causes/hardware_limits.h"
#include "sim/trace/one_line.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/runner/results/cause_counts.h"
#include "tools/cli/runner/results/findings/run_findings.h"

namespace odradek::cli {

using kafka::explain::Attribution;

namespace {

constexpr std::pair<char const*, std::string kafka::NamedSubject::*> allow_subject_keys[]{
    {"topic", &kafka::NamedSubject::topic},
    {"group", &kafka::NamedSubject::group},
    {"workload", &kafka::NamedSubject::workload}};

// An entry for `expect.allow`, or null if none applies.
nlohmann::ordered_json allow_entry(kafka::explain::Cause const& cause)
{
    if (cause.reverted_for && cause.reverted_for->empty())
        return nullptr;
    nlohmann::ordered_json entry;
    entry[cause.reverted_for ? "violation" : "cause"] = cause.reverted_for.value_or(cause.name);
    for (auto const& [key, name] : allow_subject_keys)
        if (!(cause.allow_for.*name).empty())
            entry[key] = cause.allow_for.*name;
    if (cause.reverted_for)
        entry["because"] = cause.name + " is intended";
    else
        entry["because"] = cause.ticket.empty() ? "accepted risk" : cause.ticket;
    return entry;
}

std::vector<std::string> cause_settings(kafka::explain::Cause const& cause)
{
    std::istringstream keys(cause.settings);
    return {std::istream_iterator<std::string>(keys), {}};
}

}  // namespace

bool is_known_bug(Attribution const& found)
{
    return found.cause.kind == kafka::explain::Cause::Kind::known_bug;
}

std::string cause_title(Attribution const& found) { return cause_title(found.cause); }

std::string cause_title(kafka::explain::Cause const& cause)
{
    if (cause.kind == kafka::explain::Cause::Kind::setting && !cause.assumption.empty())
        return fmt::format("{}, a result of {}", cause.name, cause.assumption);
    if (kafka::explain::is_hardware_limit(cause.name))
        return fmt::format("{} ({})", cause.title, cause.name);
    if (cause.kind == kafka::explain::Cause::Kind::setting)
        return fmt::format("{}, a result of your settings", cause.name);
    if (cause.kind == kafka::explain::Cause::Kind::design)
        return fmt::format("{}, by Kafka's design", cause.name);
    if (cause.kind == kafka::explain::Cause::Kind::client_bug)
        return fmt::format("{}, a bug of the client: {}", cause.name, cause.title);
    return fmt::format("known Kafka bug {} ({}; {})", cause.name,
                       cause.ticket.empty() ? "no ticket found" : cause.ticket,
                       cause.fixed_in.empty()
                           ? "no release has a fix"
                           : (cause.fixed_in.starts_with("before") ? "fixed " : "fixed in ") +
                                 cause.fixed_in) +
           (cause.title.empty() ? "" : ": " + cause.title) +
           (cause.assumption.empty() ? "" : "; it depends on " + cause.assumption);
}

std::string workaround_sentence(kafka::explain::Cause const& cause, char const* separator)
{
    return cause.workaround.empty()
               ? ""
               : fmt::format("{}To avoid it, {}.", separator, cause.workaround);
}

std::string cause_description(kafka::explain::Cause const& cause)
{
    return cause.summary + workaround_sentence(cause, " ");
}

bool can_be_allowed(kafka::explain::Cause const& cause)
{
    return !cause.allowed && !allow_entry(cause).is_null();
}

std::string allow_text(Attribution const& found) { return allow_text(found.cause); }
std::string allow_text(kafka::explain::Cause const& cause) { return allow_entry(cause).dump(); }

std::string other_causes_text(Attribution const& found)
{
    std::string text;
    for (kafka::explain::Cause const& cause : found.other_causes)
        text += "; " + cause_title(cause) + (cause.allowed ? " (accepted)" : "");
    if (found.partly_unexplained)
        text += "; an unknown cause, which cannot be accepted";
    return text.empty() ? text : "other causes:" + text.substr(1);
}

std::string failing_causes_text(RunRecord const& record)
{
    std::string text;
    for (CauseCount const& entry : count_causes({&record}))
        if (entry.cause && !entry.accepted)
            text += (text.empty() ? "cause: " : "; cause: ") + cause_title(*entry.cause);
    return text;
}

std::string cause_lines(Attribution const& found, bool expected, bool repeated)
{
    std::string text =
        repeated ? fmt::format("    cause: {}, as above\n", found.cause.name)
                 : paragraph("    cause:", 6, cause_title(found)) +
                       paragraph("      ", 6, cause_description(found.cause)) +
                       paragraph("      evidence:", 8, sim::one_line(found.cause.evidence));
    if (std::string const others = other_causes_text(found); !others.empty())
        text += paragraph("      ", 8, others);
    if (!expected && !repeated && can_be_allowed(found.cause))
        text +=
            fmt::format("      to allow it, add to expect.allow:\n        {}\n", allow_text(found));
    return text;
}

std::string cause_sentences(Attribution const& found, bool expected)
{
    std::string text = fmt::format("Cause: {}. {} Evidence: {}.", cause_title(found),
                                   cause_description(found.cause), found.cause.evidence);
    if (std::string const others = other_causes_text(found); !others.empty())
        text += " It has " + others + ".";
    if (!expected && can_be_allowed(found.cause))
        text += " To allow it, add to expect.allow: " + allow_text(found);
    return text;
}

nlohmann::ordered_json cause_json(kafka::explain::Cause const& cause)
{
    auto const or_null = [](std::string const& text) {
        return text.empty() ? nlohmann::ordered_json() : nlohmann::ordered_json(text);
    };
    return {{"kind", cause.kind == kafka::explain::Cause::Kind::known_bug ? "known-bug" : "design"},
            {"category", category_name(cause)},
            {"name", cause.name},
            {"summary", cause.summary},
            {"ticket", or_null(cause.ticket)},
            {"fixedIn", or_null(cause.fixed_in)},
            {"evidence", cause.evidence},
            {"allow", allow_entry(cause)},
            {"accepted", cause.allowed},
            {"title", or_null(cause.title)},
            {"settings", cause_settings(cause)},
            {"workaround", or_null(cause.workaround)},
            {"pointer", or_null(cause.pointer)},
            {"assumption", or_null(cause.assumption)}};
}

nlohmann::ordered_json cause_json(Attribution const& found)
{
    nlohmann::ordered_json json = cause_json(found.cause);
    if (std::ranges::count(kafka::laws, found.invariant, &kafka::Law::name) != 0)
        json["allow"]["violation"] = found.invariant;
    for (kafka::explain::Cause const& other : found.other_causes)
        json["otherCauses"].push_back(cause_json(other));
    if (found.partly_unexplained)
        json["partlyUnexplained"] = true;
    return json;
}

static kafka::explain::Cause read_single_cause(nlohmann::ordered_json const& json)
{
    using Kind = kafka::explain::Cause::Kind;
    auto const text = [&](char const* key) {
        return !json.contains(key) || json.at(key).is_null() ? std::string{}
                                                             : json.at(key).get<std::string>();
    };
    std::optional<std::string> reverted_for;
    if (auto const allow = json.find("allow"); allow != json.end() && !allow->contains("cause"))
        reverted_for = allow->is_null() ? "" : allow->value("violation", "");
    kafka::NamedSubject allow_for;
    if (auto const allow = json.find("allow"); allow != json.end() && allow->is_object())
        for (auto const& [key, name] : allow_subject_keys)
            allow_for.*name = allow->value(key, "");
    Kind kind = text("kind") == "known-bug" ? Kind::known_bug : Kind::design;
    if (text("category") == "setting")
        kind = Kind::setting;
    else if (text("category") == "client-bug")
        kind = Kind::client_bug;
    return {.kind = kind,
            .name = text("name"),
            .summary = text("summary"),
            .ticket = text("ticket"),
            .fixed_in = text("fixedIn"),
            .evidence = text("evidence"),
            .allowed = json.value("accepted", false),
            .title = text("title"),
            .settings =
                fmt::to_string(fmt::join(json.value("settings", std::vector<std::string>{}), " ")),
            .workaround = text("workaround"),
            .reverted_for = reverted_for,
            .pointer = text("pointer"),
            .allow_for = allow_for,
            .assumption = text("assumption")};
}

Attribution read_cause(nlohmann::ordered_json const& json)
{
    Attribution found{{}, {}, read_single_cause(json)};
    for (auto const& other : json.value("otherCauses", nlohmann::ordered_json::array()))
        found.other_causes.push_back(read_single_cause(other));
    found.partly_unexplained = json.value("partlyUnexplained", false);
    found.accepted = found.cause.allowed && !found.partly_unexplained;
    return found;
}

}  // namespace odradek::cli
