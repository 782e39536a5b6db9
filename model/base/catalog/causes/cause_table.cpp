#include "model/base/catalog/causes/cause_table.h"

#include <algorithm>

#include "model/base/switches/switches.h"

namespace odradek::kafka {

std::vector<CauseRow> const& cause_table()
{
    static std::vector<CauseRow> const table = [] {
        std::vector<CauseRow> all;
        for (auto const part : {setting_causes(), replication_causes(), client_causes(),
                                tiered_causes(), share_causes()})
            all.insert(all.end(), part.begin(), part.end());
        return all;
    }();
    return table;
}

CauseRow const* find_cause_row(std::string_view name)
{
    auto const found = std::ranges::find(cause_table(), name, &CauseRow::name);
    return found != cause_table().end() ? &*found : nullptr;
}

std::vector<Word> const& known_causes()
{
    static std::vector<Word> const words = [] {
        std::vector<Word> all{{all_known_bugs, {}}};
        for (CauseRow const& cause : cause_table())
            if (find_switch(cause.name) == nullptr)
                all.push_back({cause.name, {}});
        for (Switch const& rule : all_switches())
            all.push_back({rule.name, {}});
        return all;
    }();
    return words;
}

}  // namespace odradek::kafka
