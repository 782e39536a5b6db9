#include "model/serving/security/authentication_checker.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"

namespace odradek::kafka::wire {

// An application that replaces its "producer-1" gets a "producer-2".
static std::string client_id_without_digits(std::string id)
{
    std::erase_if(id, [](char c) { return c >= '0' && c <= '9'; });
    return id;
}

void AuthenticationChecker::on_login(std::uint32_t client, std::string const& client_id,
                                     std::string const& user)
{
    std::erase_if(failures_, [&](auto const& entry) {
        Failure const& failure = entry.second.first;
        return failure.excuse == Excuse::later_login && failure.client == client &&
               failure.user == user &&
               client_id_without_digits(failure.client_id) == client_id_without_digits(client_id);
    });
}

bool AuthenticationChecker::on_failure(Failure failure)
{
    constexpr std::size_t max_messages = 100;
    std::pair key{failure.excuse, failure.message};
    if (failures_.size() >= max_messages && !failures_.contains(key))
        key = {failure.excuse, {}};
    Repeated& known = failures_[key];
    if (known.count == 0)
        known.first = std::move(failure);
    return ++known.count == 1;
}

void AuthenticationChecker::finish(check::Verdicts& verdicts) const
{
    constexpr std::size_t max_further_messages = 5;
    constexpr LawId invariant = law("authentication-failed");
    std::vector<Repeated> failures;
    for (auto const& [key, one] : failures_)
        if (one.first.excuse != Excuse::any_request || !active_clients_.contains(one.first.client))
            failures.push_back(one);
    verdicts.exercised(invariant, active_clients_.size() + failures.size());
    if (failures.empty())
        return;
    std::ranges::stable_sort(failures, {}, [](Repeated const& one) {
        return std::pair{one.first.excuse == Excuse::any_request, one.first.time};
    });
    Failure const& first = failures.front().first;
    check::Violation violation{
        .count = 0, .what = first.message, .events = {first.event}, .time = first.time};
    for (Repeated const& one : failures) {
        violation.count += one.count;
        if (&one.first != &first && violation.because.size() < max_further_messages)
            violation.because.push_back(
                fmt::format("{}: {}", sim::to_string(one.first.time), one.first.message));
    }
    verdicts.enable(Law::Judged::with_security);
    verdicts.violated(invariant, std::move(violation));
}

}  // namespace odradek::kafka::wire
