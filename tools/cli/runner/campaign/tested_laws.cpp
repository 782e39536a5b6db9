#include "tools/cli/runner/campaign/tested_laws.h"

#include <algorithm>

namespace odradek::cli {

LawsSeen TestedLaws::add(std::size_t part, std::size_t turn, LawsSeen const& laws)
{
    LawsSeen news;
    std::map<std::string, First>& all = parts_[part];
    for (std::string const& name : laws.tested) {
        First& first = all[name];
        if (turn < first.tested) {
            first.tested = turn;
            news.tested.push_back(name);
        }
        first.seen = std::min(first.seen, turn);
    }
    for (std::string const& name : laws.untested) {
        First& first = all[name];
        if (turn < first.seen) {
            first.seen = turn;
            news.untested.push_back(name);
        }
    }
    return news;
}

LawsSeen TestedLaws::news_of(std::size_t part, std::size_t turn) const
{
    LawsSeen news;
    auto const all = parts_.find(part);
    if (all == parts_.end())
        return news;
    for (auto const& [name, first] : all->second) {
        if (first.tested == turn)
            news.tested.push_back(name);
        else if (first.seen == turn)
            news.untested.push_back(name);
    }
    return news;
}

void TestedLaws::forget_behind(std::size_t turn)
{
    for (auto& [part, all] : parts_) {
        std::erase_if(all, [&](auto const& law) { return law.second.seen > turn; });
        for (auto& [name, first] : all)
            if (first.tested > turn)
                first.tested = never;
    }
}

std::vector<TestedLaws::Law> TestedLaws::of_part(std::size_t part) const
{
    std::vector<Law> laws;
    if (auto const all = parts_.find(part); all != parts_.end())
        for (auto const& [name, first] : all->second)
            laws.push_back({name, first.tested != never});
    return laws;
}

std::vector<TestedLaws::Law> TestedLaws::of_all() const
{
    std::map<std::string, bool> tested;
    for (auto const& [part, all] : parts_)
        for (auto const& [name, first] : all)
            tested[name] = tested[name] || first.tested != never;
    std::vector<Law> laws;
    for (auto const& [name, is_tested] : tested)
        laws.push_back({name, is_tested});
    return laws;
}

}  // namespace odradek::cli
