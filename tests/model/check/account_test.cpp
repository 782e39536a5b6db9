// The rule that turns the outcomes of inputs into a verdict.
#include <doctest/doctest.h>

#include "model/check/records/account.h"
#include "tests/model/check/court.h"

namespace odradek::tests::account_test {

using kafka::check::Account;
using enum kafka::check::InputOutcome;

std::string verdict_of(Account account)
{
    kafka::check::test::Court court;
    account.inputs += account.without_faults;
    account.inputs += account.after_healing;
    check_account(account, {}, court.judges.verdicts());
    court.see(kafka::ClientFinished{0});  // Records the coverage.
    return court.said();
}

TEST_CASE("work-mostly-fails: more than half of the inputs without a fault must fail")
{
    Account account;
    account.inputs[rejected] = 1000;  // During a fault.
    account.without_faults[done] = 4;
    account.without_faults[repeated] = 2;
    account.without_faults[skipped] = 100;
    account.without_faults[rejected] = 3;
    account.without_faults[dead_lettered] = 3;
    CHECK(verdict_of(account) == "");
    account.without_faults[aborted] = 1;
    CHECK(verdict_of(account) == "work-mostly-fails 7");
}

TEST_CASE("work-not-resumed: an input must succeed after healing")
{
    Account account;
    account.inputs[done] = 10;
    account.after_healing[rejected] = 3;
    CHECK(verdict_of(account) == "work-not-resumed 3");
    account.after_healing[done] = 1;
    CHECK(verdict_of(account) == "");
}

}  // namespace odradek::tests::account_test
