// What a scenario says and need not: each thing that stands in its file is left out once.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <optional>
#include <string_view>
#include <utility>

#include "model/analysis/shrink/simpler.h"
#include "model/causes/user_settings.h"
#include "model/scenario/concise.h"
#include "model/scenario/json.h"
#include "model/scenario/reader.h"

namespace odradek::kafka::shrink {

namespace {

// Names, and what other ways to say less are about.
constexpr std::array<std::string_view, 8> kept{"/version",      "/name",      "/description",
                                               "/timeline",     "/run/kafka", "/run/seed",
                                               "/run/duration", "/expect"};

// Without a rate, a producer is as fast as it can.
bool is_kept(std::string_view pointer, bool settles)
{
    return std::find(kept.begin(), kept.end(), pointer) != kept.end() ||
           pointer.ends_with("/rate") || (pointer == "/run/settle" && !settles);
}

// Only what is in it may be left out. A topic that clients use and nobody has made is another
// story.
bool is_needed(std::string_view pointer)
{
    constexpr std::string_view topics = "/topics";
    return pointer == "/run" || pointer == topics ||
           (pointer.starts_with("/topics/") &&
            pointer.find('/', topics.size() + 1) == std::string_view::npos);
}

// The failure does not need such a value, but without it the file would have other failures after
// the fix. It can go with its workload. `copies` is the largest replication factor.
bool has_protective_value(Member const& member, std::int32_t copies)
{
    Node const& value = member.value;
    if (member.name == "min.insync.replicas" || member.name == "default.replication.factor") {
        long const number = std::strtol(value.text.c_str(), nullptr, 10);
        return number > 1 && number <= copies;
    }
    if (value.kind == Node::Kind::boolean)
        return explain::is_deliberate_value(member.name, value.truth ? "true" : "false");
    if (value.kind != Node::Kind::object)
        return explain::is_deliberate_value(member.name, value.text);
    return value.member("type") == nullptr &&
           std::ranges::any_of(value.members,
                               [&](Member const& in) { return has_protective_value(in, copies); });
}

class LessSaid {
public:
    LessSaid(Scenario const& scenario, bool settles) : scenario_(scenario), settles_(settles)
    {
        for (Topic const& topic : scenario.topics)
            copies_ = std::max(copies_, topic.replication_factor);
        std::string const text = concise_json(scenario);
        Diagnostics quiet;
        root_ = *parse_json(text, quiet.add_text("", text), quiet);
        assign_pointers(root_, "");
        without_members_of(root_);
    }

    Simpler take() { return std::move(all_); }

private:
    void without_members_of(Node& part)
    {
        for (std::size_t i = 0; i < part.members.size(); ++i) {
            if (is_kept(part.members[i].value.pointer, settles_))
                continue;
            if (is_needed(part.members[i].value.pointer) ||
                has_protective_value(part.members[i], copies_)) {
                without_members_of(part.members[i].value);
                continue;
            }
            auto const at = part.members.begin() + static_cast<std::ptrdiff_t>(i);
            Member const member = *at;
            part.members.erase(at);
            add();
            part.members.insert(part.members.begin() + static_cast<std::ptrdiff_t>(i), member);
            without_members_of(part.members[i].value);
        }
    }

    void add()
    {
        ReadOptions options;
        options.lenient_config = true;
        ReadResult read = read_scenario(to_json_text(root_), "", options);
        if (read.variants.size() == 1 && read.variants.front() != scenario_)
            all_.push_back(std::move(read.variants.front()));
    }

    Scenario const& scenario_;
    bool settles_;
    std::int32_t copies_{1};
    Node root_;
    Simpler all_;
};

}  // namespace

Simpler with_less_said(Scenario const& scenario, bool settles)
{
    return LessSaid(scenario, settles).take();
}

}  // namespace odradek::kafka::shrink
