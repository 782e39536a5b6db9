// The violations that are found when a run's accounts are closed.
#include <cstdint>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "model/base/catalog/law_table.h"
#include "model/check/verdicts.h"
#include "model/cluster/outcome/accounts.h"

namespace odradek::tests::accounts_test {

using namespace kafka;

TEST_CASE("records that a group committed early and never processed are reported once as lost")
{
    struct Row {
        std::string early_committer;
        std::uint64_t lost;
        bool is_reported;  // By the group checker.
        std::uint64_t violations;
    };
    TopicPartition const orders{TopicId{1}, 0};
    for (Row const& row : std::vector<Row>{
             {"billing", 3, false, 3},
             {"billing", 3, true, 3},
             {"billing", 0, false, 0},
             {"audit", 3, false, 0},
         }) {
        check::Judges checkers;
        check::Violation const earlier{.partition = orders,
                                       .count = row.is_reported ? 3U : 5U,
                                       .subject = {row.early_committer}};
        checkers.verdicts().violated(law("early-commit"), earlier);
        if (row.is_reported)
            checkers.verdicts().violated(law("lost-processing"), earlier);
        RunResult result;
        result.receipts = {
            {.name = "billing", .acknowledged = 10, .account = check::GroupAccount{10 - row.lost}}};
        result.groups = {{.name = "billing", .delivery = {.lost = row.lost}}};
        close_accounts({}, {}, checkers, result);
        REQUIRE(result.violations.size() == (row.violations == 0 ? 1 : 2));
        if (row.violations == 0)
            continue;
        check::Violation const& loss = result.violations[1];
        CHECK(loss.name == "lost-processing");
        CHECK(loss.count == row.violations);
        CHECK(loss.partition == orders);
        CHECK(loss.subject.group == "billing");
    }
}

TEST_CASE("a failing share group violates work-mostly-fails only without faults or its own bound")
{
    for (std::string const exemption : {"", "fault", "bound"}) {
        CAPTURE(exemption);
        Scenario scenario;
        if (exemption == "bound")
            scenario.expect.metrics = {{"share.records.exhausted"}};
        check::ClusterEnd end;
        end.had_fault = [&](auto, auto) { return exemption == "fault"; };
        RunResult result;
        result.accounts = {{check::Account::Kind::share_group, "jobs"}};
        result.accounts[0].without_faults[check::InputOutcome::rejected] = 5;
        check::Judges checkers;
        close_accounts(scenario, end, checkers, result);
        CHECK((result.violations.empty() ? "" : result.violations[0].name) ==
              (exemption.empty() ? "work-mostly-fails" : ""));
    }
}

}  // namespace odradek::tests::accounts_test
