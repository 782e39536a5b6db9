#include "tools/cli/commands/ctl/ctl_request.h"

#include <cctype>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/base/text/utf8.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/serve/control/control_json.h"

namespace odradek::cli {

namespace {

void limit_ctl_operands(CtlArguments const& arguments, std::size_t maximum)
{
    if (arguments.operands.size() > maximum)
        throw usage_error(fmt::format("unexpected argument \"{}\"", arguments.operands[maximum]));
}

// As for --set: JSON, or else a string.
ControlJson ctl_value(std::string const& text)
{
    return ControlJson::accept(text) ? parse_control_json(text) : ControlJson(text);
}

// An event name, such as LeaderElected, is short for {"event": "LeaderElected"}.
ControlJson ctl_condition(std::string const& text)
{
    if (std::isupper(static_cast<unsigned char>(text[0])) != 0)
        return {{"event", text}};
    return text.starts_with('{') ? parse_control_json(text) : ControlJson(text);
}

ControlJson ctl_wait_body(CtlArguments const& arguments)
{
    std::vector<std::string> const& words = arguments.operands;
    if (words.empty())
        throw usage_error(
            "wait needs a condition",
            "use healthy, group-stable GROUP, step-fired [STEP], an event name or JSON");
    bool const is_group = words[0] == "group-stable";
    limit_ctl_operands(arguments, is_group || words[0].starts_with("step-") ? 2 : 1);
    if (is_group && words.size() < 2)
        throw usage_error("group-stable needs a group",
                          "try `odradek ctl wait group-stable billing`");
    ControlJson body{{"until", ctl_condition(words[0])}};
    if (is_group)
        body["group"] = words[1];
    else if (words.size() == 2)
        body["step"] = ctl_value(words[1]);
    if (!arguments.members.empty())
        body["members"] = ctl_value(arguments.members);
    if (!arguments.timeout.empty())
        body["timeout"] = arguments.timeout;
    return body;
}

ControlJson ctl_step_options(CtlArguments const& arguments)
{
    ControlJson step = ControlJson::object();
    if (!arguments.lasts.empty())
        step["for"] = ctl_value(arguments.lasts);
    if (!arguments.id.empty())
        step["id"] = arguments.id;
    if (!arguments.when.empty())
        step["when"] = ctl_condition(arguments.when);
    for (std::string const& side : arguments.between)
        step["between"].push_back(ctl_value(side));
    for (std::string const& field : arguments.with) {
        std::size_t const equals = field.find('=');
        if (equals == std::string::npos)
            throw usage_error(fmt::format("--with: \"{}\" is not KEY=VALUE", field),
                              "for example, --with api=EndTxn");
        step["with"][field.substr(0, equals)] = ctl_value(field.substr(equals + 1));
    }
    return step;
}

}  // namespace

web::Request ctl_request(CtlArguments const& arguments)
{
    std::vector<std::string> const& words = arguments.operands;
    if (arguments.command.empty())
        throw usage_error(
            "ctl needs a command",
            "use status, steps, wait, verdict, stop, or a step such as `crash broker:1 --for 10s`");
    std::string const& command = arguments.command;
    if (command != "wait" && !arguments.members.empty())
        throw usage_error("--members applies only to `wait group-stable`");
    bool const is_query = command == "status" || command == "steps";
    bool const is_verdict = command == "verdict" || command == "stop";
    bool const is_json = command == "-" || command.find('{') != std::string::npos;
    ControlJson step = ctl_step_options(arguments);
    if (!is_query && !is_verdict && !is_json && command != "wait") {
        step["do"] = command;
        if (!words.empty())
            step["target"] = words;
        return {true, "/v1/steps", "", compact_json(step)};
    }
    if (!step.empty())
        throw usage_error(
            fmt::format("--{} applies only to a step in the short form", step.begin().key()));
    if (command == "wait")
        return {true, "/v1/wait", "", compact_json(ctl_wait_body(arguments))};
    limit_ctl_operands(arguments, 0);
    if (is_json)
        return {true, "/v1/steps", "", command == "-" ? kafka::decode_text(read_stdin()) : command};
    return {is_verdict, command == "status" ? "/v1/cluster" : "/v1/" + command, "", ""};
}

}  // namespace odradek::cli
