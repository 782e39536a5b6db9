#include "tools/cli/runner/results/record_numbers.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace odradek::cli {

std::string account_text(kafka::check::RecordAccount const& account)
{
    std::string states;
    for (kafka::check::RecordState const& state : kafka::check::record_states)
        if (account.*state.count != 0 || state.count == &kafka::check::RecordAccount::lost)
            states += fmt::format("{}{} {}", states.empty() ? "" : ", ", account.*state.count,
                                  state.text);
    return fmt::format("{} sent: {}", account.sent(), states);
}

nlohmann::ordered_json account_json(kafka::check::RecordAccount const& account)
{
    nlohmann::ordered_json json{{"sent", account.sent()}};
    for (kafka::check::RecordState const& state : kafka::check::record_states)
        json[state.key] = account.*state.count;
    json["unreadable"] = account.unreadable;
    json["duplicated"] = account.duplicated;
    return json;
}

kafka::check::RecordAccount read_account(nlohmann::ordered_json const& json)
{
    kafka::check::RecordAccount account;
    for (kafka::check::RecordState const& state : kafka::check::record_states)
        account.*state.count = json.at(state.key);
    account.unreadable = json.at("unreadable");
    account.duplicated = json.at("duplicated");
    return account;
}

}  // namespace odradek::cli
