#include "tools/cli/commands/course/lesson_site.h"

#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/base/text/spelling.h"
#include "tools/cli/commands/course/lesson_html.h"
#include "tools/cli/commands/course/web_address.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/report/page.h"

namespace odradek::lessons {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::string_view scenario_is = "scenario=";

std::string address_of(Page const& page, LessonScenario const& scenario)
{
    return fmt::format("/{}?{}{}", in_address(page.name), scenario_is, in_address(scenario.name));
}

// Keeps web links, and maps links to lessons to local URLs. Other files are not served.
std::string address_of_link(Course const& course, std::string const& to)
{
    if (to.starts_with("https://") || to.starts_with("http://"))
        return to;
    std::string_view const file = std::string_view(to).substr(0, to.find('#'));
    if (!is_markdown(file))
        return {};
    Page const* const page = course.find(from_address(file.substr(0, file.rfind('.'))));
    return page == nullptr ? std::string{} : "/" + in_address(page->name);
}

std::string help_for(Setting const& setting)
{
    std::vector<std::string_view> const tried{setting.tried.begin(), setting.tried.end()};
    return fmt::format("{}; the lesson uses {}", setting.name, kafka::quoted_list(tried, "and"));
}

WebResponse plain_text_response(unsigned status, std::string text)
{
    return {status, "text/plain; charset=utf-8", std::move(text) + "\n", {}};
}

WebResponse mistakes_as_json(std::vector<SettingError> const& mistakes)
{
    Json errors = Json::array();
    for (SettingError const& mistake : mistakes)
        errors.push_back({{"setting", mistake.setting}, {"text", mistake.text}});
    constexpr unsigned unprocessable = 422;
    return {
        unprocessable,
        "application/json",
        Json{{"errors", std::move(errors)}}.dump(-1, ' ', false, Json::error_handler_t::replace),
        {}};
}

// { "settings": { name: value } }
Values values_in(std::string const& body)
{
    Json const json = Json::parse(body, nullptr, false);
    if (!json.is_object() || !json.contains("settings") || !json["settings"].is_object())
        throw cli::usage_error("the request body must be a JSON object with settings",
                               R"(for example, { "settings": { "/run/duration": "10s" } })");
    Values values;
    for (auto const& [name, value] : json["settings"].items())
        values[name] = value.is_string() ? value.get<std::string>() : value.dump();
    return values;
}

}  // namespace

WebResponse LessonSite::answer(WebRequest const& request)
{
    constexpr unsigned found_elsewhere = 302;
    constexpr unsigned not_found = 404;
    if (request.path == "/")
        return {found_elsewhere, "text/plain", {}, "/" + in_address(course_.pages.front().name)};
    Page const* const page =
        course_.find(request.path.empty() ? "" : from_address(request.path.substr(1)));
    if (page == nullptr)
        return plain_text_response(not_found, fmt::format("unknown lesson \"{}\"", request.path));
    Lesson const lesson = read_lesson(course_, *page);
    LessonScenario const* shown = lesson.scenarios.empty() ? nullptr : &lesson.scenarios.front();
    if (request.query.starts_with(scenario_is)) {
        std::string const name = from_address(request.query.substr(scenario_is.size()));
        shown = lesson.find(name);
        if (shown == nullptr)
            return plain_text_response(not_found,
                                       fmt::format("this lesson has no scenario \"{}\"", name));
    }
    if (!request.is_post)
        return page_of(lesson, shown);
    if (shown == nullptr)
        return plain_text_response(not_found, "this lesson has no scenario to run");
    try {
        return run_again(lesson, *shown, request.body);
    } catch (cli::UserError const& error) {
        std::string const right = error.suggestion.empty() ? "" : "; " + error.suggestion;
        return mistakes_as_json({{"", error.message + right}});
    }
}

report::LessonBeside LessonSite::beside(Lesson const& lesson, LessonScenario const* shown,
                                        Values const& values) const
{
    report::LessonBeside beside;
    beside.title = lesson.title;
    beside.html = lesson_html(
        lesson.text, [this](std::string const& to) { return address_of_link(course_, to); });
    for (LessonScenario const& scenario : lesson.scenarios)
        beside.scenarios.push_back(
            {scenario.name, address_of(*lesson.page, scenario), &scenario == shown});
    if (shown == nullptr)
        return beside;
    beside.action = address_of(*lesson.page, *shown);
    for (Setting const& setting : shown->settings) {
        auto const value = values.find(setting.name);
        beside.settings.push_back({setting.name, setting.name.substr(setting.name.rfind('/') + 1),
                                   value == values.end() ? setting.value : value->second,
                                   help_for(setting)});
    }
    return beside;
}

WebResponse LessonSite::page_of(Lesson const& lesson, LessonScenario const* shown)
{
    std::string const address =
        shown == nullptr ? lesson.page->name : address_of(*lesson.page, *shown);
    {
        std::scoped_lock const lock(made_mutex_);
        if (auto const made = made_.find(address); made != made_.end())
            return {200, "text/html; charset=utf-8", made->second, {}};
    }
    LessonRun run;
    if (shown != nullptr) {
        std::scoped_lock const lock(run_mutex_);
        run = run_lesson(*shown, {}, seconds_);
    }
    for (SettingError const& mistake : run.mistakes)
        run.data.text += mistake.text + "\n";
    if (!run.mistakes.empty())
        run.data.runs.clear();
    run.data.title = lesson.title;
    run.data.lesson = beside(lesson, shown, {});
    std::string page = report::report_page(run.data);
    if (run.mistakes.empty()) {
        std::scoped_lock const lock(made_mutex_);
        made_[address] = page;
    }
    return {200, "text/html; charset=utf-8", std::move(page), {}};
}

WebResponse LessonSite::run_again(Lesson const& lesson, LessonScenario const& shown,
                                  std::string const& body) const
{
    Values const values = values_in(body);
    std::scoped_lock const lock(run_mutex_);
    LessonRun run = run_lesson(shown, values, seconds_);
    if (!run.mistakes.empty())
        return mistakes_as_json(run.mistakes);
    run.data.title = lesson.title;
    run.data.lesson = beside(lesson, &shown, values);
    return {200, "application/json", report::report_json(run.data), {}};
}

}  // namespace odradek::lessons
