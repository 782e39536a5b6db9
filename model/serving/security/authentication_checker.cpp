#include "model/serving/security/authentication_checker.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"

namespace odradek::kafka::serving {

// A client that shuts down closes all of its connections within this time.
constexpr sim::Duration max_shutdown_time{250'000'000};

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
        return failure.benign_cause == BenignCause::password_changed && failure.client == client &&
               failure.user == user &&
               client_id_without_digits(failure.client_id) == client_id_without_digits(client_id);
    });
}

static bool is_within_shutdown_time(sim::Instant time, sim::Instant close)
{
    return time - close <= max_shutdown_time;
}

void AuthenticationChecker::on_close_by_client(std::uint32_t client, sim::Instant time,
                                               bool is_alerting_java)
{
    decide_until(time);
    last_closes_[client] = time;
    if (is_alerting_java)
        last_alerting_closes_[client] = time;
}

// True if the client closed an active connection within max_shutdown_time of the failure. A much
// later close needs no test here, because on_close_by_client() first decides all older failures.
bool AuthenticationChecker::is_near_close(Failure const& failure, Closes const& closes)
{
    auto const close = closes.find(failure.client);
    return close != closes.end() && is_within_shutdown_time(failure.time, close->second);
}

bool AuthenticationChecker::is_ambiguous(Failure const& failure) const
{
    return is_near_close(failure, last_closes_) &&
           !(failure.is_java && is_near_close(failure, last_alerting_closes_));
}

void AuthenticationChecker::decide_until(sim::Instant time)
{
    for (; !undecided_.empty() && !is_within_shutdown_time(time, undecided_.front().time);
         undecided_.pop_front())
        if (!is_near_close(undecided_.front(), last_closes_))
            add(failures_, std::move(undecided_.front()));
        else if (ambiguous_.empty() && is_ambiguous(undecided_.front()))
            ambiguous_ = undecided_.front().message;
}

std::string AuthenticationChecker::ambiguous_failure() const
{
    for (Failure const& failure : undecided_)
        if (ambiguous_.empty() && is_ambiguous(failure))
            return failure.message;
    return ambiguous_;
}

bool AuthenticationChecker::add(Failures& failures, Failure failure)
{
    constexpr std::size_t max_messages = 100;
    std::pair key{failure.benign_cause, failure.message};
    if (failures.size() >= max_messages && !failures.contains(key))
        key = {failure.benign_cause, {}};
    Repeated& known = failures[key];
    if (known.count == 0)
        known.first = std::move(failure);
    return ++known.count == 1;
}

bool AuthenticationChecker::on_failure(Failure failure)
{
    if (failure.benign_cause != BenignCause::shutdown)
        return add(failures_, std::move(failure));
    decide_until(failure.time);
    undecided_.push_back(std::move(failure));
    return true;
}

void AuthenticationChecker::finish(check::Verdicts& verdicts) const
{
    constexpr std::size_t max_further_messages = 5;
    constexpr LawId invariant = law("authentication-failed");
    Failures all = failures_;
    for (Failure const& failure : undecided_)
        if (!is_near_close(failure, last_closes_))
            add(all, failure);
    std::vector<Repeated> failures;
    for (auto const& [key, repeated] : all)
        if (repeated.first.benign_cause != BenignCause::possible_probe ||
            !clients_.contains(repeated.first.client))
            failures.push_back(repeated);
    verdicts.exercised(invariant, clients_.size() + failures.size());
    if (failures.empty())
        return;
    std::ranges::stable_sort(failures, {}, [](Repeated const& repeated) {
        return std::pair{repeated.first.benign_cause >= BenignCause::shutdown, repeated.first.time};
    });
    Failure const& first = failures.front().first;
    check::Violation violation{
        .count = 0, .what = first.message, .events = {first.event}, .time = first.time};
    for (Repeated const& repeated : failures) {
        violation.count += repeated.count;
        if (&repeated.first != &first && violation.because.size() < max_further_messages)
            violation.because.push_back(
                fmt::format("{}: {}", sim::to_string(repeated.first.time), repeated.first.message));
    }
    verdicts.enable(Law::Judged::with_security);
    verdicts.violated(invariant, std::move(violation));
}

}  // namespace odradek::kafka::serving
