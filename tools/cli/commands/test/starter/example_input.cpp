#include "tools/cli/commands/test/starter/example_input.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/config/values.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/importer/input/pattern.h"
#include "tools/cli/importer/yaml/field_reader.h"

namespace odradek::cli {

namespace {

constexpr std::size_t max_other_fields = 4;

// Templates of a query string or form: unchanged, then with {uuid} for each textual value in turn.
std::vector<DraftJson> marked_parameters(std::string const& text)
{
    static importer::Pattern const parameter(R"(=([^&{]*[A-Za-z][^&{]*)(?:&|$))");
    std::vector<DraftJson> texts(1, text);
    for (std::string_view rest = text; auto const found = parameter.consume(rest);)
        if (texts.size() <= max_other_fields)
            texts.emplace_back(std::string{text}.replace(
                static_cast<std::size_t>((*found)[1].data() - text.data()), (*found)[1].size(),
                "{uuid}"));
    return texts;
}

// Makes the values at `pointers` unique, and keeps the form of each. The prefix 7300 distinguishes
// a number from the programs' own counters.
DraftJson body_with_marks(DraftJson body, std::vector<std::string> const& pointers)
{
    static importer::Pattern const uuid("[[:xdigit:]]{8}(?:-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}");
    static importer::Pattern const digits(R"(\d+)");
    std::string const number = R"("\u0001")";
    for (std::string const& pointer : pointers) {
        DraftJson& value = body[DraftJson::json_pointer(pointer)];
        std::string text = value.is_string() ? value.get<std::string>() : "";
        std::ranges::replace(text, ' ', '-');  // An ID in a printed line is one word.
        value = !value.is_string()     ? "\1"
                : uuid.matches(text)   ? "{uuid}"
                : digits.matches(text) ? "7300{id}"
                                       : text.insert(std::min(text.find('@'), text.size()), "{id}");
    }
    std::string text = body.dump();
    for (std::size_t at = text.find(number); at != std::string::npos; at = text.find(number))
        text.replace(at, number.size(), "7300{id}");
    return body_template(text);
}

importer::ProgramPort request_target(importer::CurlRequest const& request,
                                     ScenarioDraft const& draft, Probe const& probe)
{
    DraftJson const& programs = draft.json["workloads"];
    if (programs.contains(request.host))
        return {request.host, request.port};
    if (draft.published_ports.contains(request.port))
        return draft.published_ports.at(request.port);
    std::vector<std::string> addresses;
    for (auto const& [name, ports] : probe.run.listening_ports)
        for (std::uint16_t const port :
             programs.contains(name) ? ports : std::set<std::uint16_t>{}) {
            if (port == request.port)
                return {name, port};
            addresses.push_back(fmt::format("{}:{}", name, port));
        }
    throw usage_error(fmt::format("no program listens on port {} of the request", request.port),
                      addresses.empty() ? "name the program in the URL, which also sets its PORT"
                                        : fmt::format("use {}", fmt::join(addresses, " or ")));
}

}  // namespace

std::string item_noun(std::string_view path_or_topic)
{
    static importer::Pattern const noun("([a-z]{2,}?)(?:(ies)|s)?");
    static importer::Pattern const filler("api|create|add|new|send|publish|events?|topic|.*ed");
    std::string found = "item";
    for (std::string const& word : importer::split_at_any(
             kafka::lower(path_or_topic.substr(0, path_or_topic.find('?'))), "/._-"))
        if (auto const parts = noun.match(word); parts && !filler.matches(word))
            found = fmt::format("{}{}", (*parts)[1], (*parts)[2].empty() ? "" : "y");
    return found;
}

// A body with a quoted "{id}" stays text, because a JSON template would drop those quotes.
DraftJson body_template(std::string const& body)
{
    DraftJson json = parse_shallow_json(body);
    if (!json.is_structured() || importer::contains_one_of(body, {"\"{id}\""}))
        return body;
    return json;
}

std::vector<DraftJson> marked_bodies(std::string const& body, std::string const& noun)
{
    static importer::Pattern const free_text("content|text|message|msg|title|comment");
    importer::Pattern const id_field_name(fmt::format(
        "{0}|(?:{0}|event|message|request|correlation|transaction|idempotency|external)?"
        "(?:id|uuid|key|number|ref|reference)|email|username",
        noun));
    DraftJson const json = parse_shallow_json(body);
    if (importer::contains_one_of(body, {"{id}", "{uuid}"}))
        return {body_template(body)};
    if (!json.is_structured())
        return importer::contains_one_of(body, {"=", "{", "<"})
                   ? marked_parameters(body)
                   : std::vector<DraftJson>{body, json.is_string() ? "\"{uuid}\"" : "{uuid}"};
    ItemFields fields;
    add_json_fields("", body, fields);
    std::vector<std::string> ids;
    std::vector<std::string> others;
    for (auto const& [pointer, value] : fields) {
        std::string const name = plain_field_name(pointer);
        if (importer::contains_one_of(value, {"{"}) || name.starts_with("topic"))
            continue;
        if (id_field_name.matches(name) && (pointer.rfind('/') == 0 || name == noun + "id"))
            ids.push_back(pointer);
        else if (name.ends_with("id"))
            others.insert(others.begin(), pointer);
        else if (json[DraftJson::json_pointer(pointer)].is_string())
            others.push_back(pointer);
    }
    if (auto const text = std::ranges::find_if(
            others, [](auto const& entry) { return free_text.matches(plain_field_name(entry)); });
        ids.empty() && text != others.end()) {
        ids.push_back(*text);
        others.erase(text);
    }
    std::vector<DraftJson> bodies;
    if (!ids.empty())
        bodies.push_back(body_with_marks(json, ids));
    bodies.push_back(body_template(body));
    for (std::size_t i = 0; i < std::min(others.size(), max_other_fields); ++i)
        bodies.push_back(body_with_marks(json, {others[i]}));
    return bodies;
}

std::vector<DraftJson> marked_paths(std::string const& path)
{
    return importer::contains_one_of(path, {"{id}", "{uuid}"}) ? std::vector<DraftJson>(1, path)
                                                               : marked_parameters(path);
}

// Captures a field of an earlier response, and returns the template reference to it. "token" also
// finds access_token, and "cartId" finds the id in the response to /carts.
std::optional<std::string> ExampleCaller::capture(std::string const& name)
{
    std::string const wanted = plain_field_name(name);
    for (auto step = steps_.rbegin(); step != steps_.rend(); ++step) {
        std::string const noun = item_noun(step->json["path"].get<std::string>());
        for (bool const is_exact : {true, false})
            for (auto const& [location, value] : step->response.fields) {
                std::string const field = plain_field_name(location);
                bool const is_similar =
                    (field.ends_with(wanted) && !field.starts_with("refresh")) ||
                    wanted == noun + field || wanted + "id" == noun + field ||
                    (wanted == "token" && (field == "jwt" || field == "access"));
                if (location.starts_with("response:") &&
                    (is_exact ? field == wanted : is_similar)) {
                    step->json["capture"][wanted] = "json" + location.substr(location.find(':'));
                    return "{captured:" + wanted + "}";
                }
            }
    }
    return std::nullopt;
}

std::string ExampleCaller::with_captures(std::string_view text, Probe const& probe)
{
    static importer::Pattern const reference(
        R"((?s)^(.*?)(?:\$?\{([A-Za-z]\w*)\}|\$([A-Z][A-Z_]+)\b))");
    std::string result;
    while (auto const found = reference.consume(text)) {
        std::string const name = fmt::format("{}{}", (*found)[2], (*found)[3]);
        bool const is_variable = probe.variables.contains(name);
        std::optional<std::string> value;
        if (importer::equals_one_of(name, {"id", "uuid", "number", "time", "sender"}))
            value = "{" + name + "}";
        else if (!is_variable || (*found)[2].empty())
            value = capture(name);
        if (!value && is_variable)
            value = "${" + name + "}";
        if (!value)
            throw usage_error(
                fmt::format("a request uses {}, but no earlier response has that field", name),
                "define it with --env, or add the --login or --request that returns it");
        result.append((*found)[1]).append(*value);
    }
    return result.append(text);
}

void ExampleCaller::add_credentials(std::map<std::string, std::string>& headers)
{
    std::set<std::string> cookies;
    for (Step& step : steps_)
        for (std::string const& cookie : step.response.cookies) {
            std::string const name = "cookie-" + plain_field_name(cookie);
            step.json["capture"][name] = "cookie:" + cookie;
            cookies.insert(fmt::format("{}={{captured:{}}}", cookie, name));
        }
    if (!cookies.empty())
        headers.emplace("cookie", fmt::format("{}", fmt::join(cookies, "; ")));
    if (!headers.contains("authorization") && std::ranges::any_of(steps_, &Step::is_login))
        if (auto const token = capture("token"))
            headers["authorization"] = "Bearer " + *token;
}

void ExampleCaller::add(importer::CurlRequest request, bool is_login, ScenarioDraft& draft,
                        Probe const& probe)
{
    static importer::Pattern const unique("idempoten|(?:request|correlation)-?id");
    auto const [program, port] = request_target(request, draft, probe);
    DraftJson& target = draft.json["workloads"][program];
    if (target.value("port", port) != port && target.erase("readyPath") != 0)
        draft.left_out["health checks on another port than the request"].push_back(program);
    target["port"] = port;
    for (auto& [name, value] : request.headers)
        value = unique.occurs_in(name) && !importer::contains_one_of(value, {"{id}"})
                    ? "{uuid}"
                    : with_captures(value, probe);
    add_credentials(request.headers);
    DraftJson step{{"target", program},
                   {"method", request.method},
                   {"path", with_captures(request.path, probe)},
                   {"headers", request.headers}};
    last_body_.reset();
    if (request.body)
        step["body"] = body_template(last_body_.emplace(with_captures(*request.body, probe)));
    steps_.push_back({std::move(step), is_login});
}

DraftJson ExampleCaller::workload(DraftJson const& changes) const
{
    DraftJson last = steps_.back().json;
    if (changes.contains("body"))
        last.erase("body");
    last.update(changes, true);
    DraftJson json{{"type", "http"}, {"target", last["target"]}};
    for (std::size_t i = 0; i + 1 < steps_.size(); ++i)
        json[steps_[i].is_login ? "setup" : "steps"].push_back(steps_[i].json);
    if (json.contains("steps"))
        json["steps"].push_back(last);
    else
        json.update(last);
    for (auto const& header : last["headers"].items())
        if (importer::contains_one_of(header.key(), {"idempoten"}))
            json["retries"] = 3;
    return json;
}

}  // namespace odradek::cli
