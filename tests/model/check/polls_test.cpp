// What a consumer outside any group is given, poll by poll.
#include <doctest/doctest.h>

#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"
#include "tests/model/check/court.h"

namespace odradek::kafka::check::test {

namespace {

std::vector<BatchRef> const log_of_three = {stored(0, 0), stored(1, 1), stored(2, 2)};

// Who has sent all that does not matter here.
Judges::Options of_polls()
{
    Judges::Options options;
    options.all = false;
    options.only = {"poll-skip", "int-poll-skip", "nonmonotonic-poll", "int-nonmonotonic-poll"};
    return options;
}

}  // namespace

TEST_CASE("poll-skip, nonmonotonic-poll: a poll goes on where the last one ended")
{
    Court court(of_polls());
    court.polled({log_of_three[0]});
    SUBCASE("it does")
    {
        court.polled({log_of_three[1], log_of_three[2]});
        court.ends_with(1, log_of_three, 3);
        court.finish();
        CHECK(court.said() == "");
    }
    SUBCASE("a record is left out between polls")
    {
        court.polled({log_of_three[2]});
        court.ends_with(1, log_of_three, 3);
        court.finish();
        CHECK(court.said() == "poll-skip 1");
    }
    SUBCASE("a record is left out within a poll")
    {
        court.polled({log_of_three[0], log_of_three[2]}, 1, 3);
        court.ends_with(1, log_of_three, 3);
        court.finish();
        CHECK(court.said() == "int-poll-skip 1");
    }
    SUBCASE("it goes back")
    {
        court.polled({log_of_three[0]});
        CHECK(court.said() == "nonmonotonic-poll 1");
    }
    SUBCASE("it goes back, as its application has sought")
    {
        PositionMoved moved;
        moved.client = 1;
        moved.partition = orders;
        court.see(moved);
        court.polled({log_of_three[0]});
        CHECK(court.said() == "");
    }
    SUBCASE("what lay between is no record any more")
    {
        court.polled({log_of_three[2]});
        court.ends_with(1, {log_of_three[0], log_of_three[2]}, 3);
        court.finish();
        CHECK(court.said() == "");
    }
}

TEST_CASE("int-poll-skip: an external fetch may start anywhere, but must not skip its offset")
{
    for (std::int64_t const requested : {1, 2}) {
        Court court(of_polls());
        court.names.mark_external(1);
        court.polled({log_of_three[0]});
        court.polled({log_of_three[2]}, requested, 3);
        court.ends_with(1, log_of_three, 3);
        court.finish();
        CHECK(court.said() == (requested == 1 ? "int-poll-skip 1" : ""));
    }
}

TEST_CASE("poll-skip: another log stands where a consumer has read to")
{
    // It has read three records of epoch 0; the log has one of them, and others of epoch 1.
    std::vector<BatchRef> const other = {stored(0, 0), stored(7, 1, 1), stored(8, 2, 1),
                                         stored(9, 3, 1)};
    Court court(of_polls());
    court.polled(log_of_three);
    court.polled({other[3]});
    court.ends_with(1, other, 4);
    court.finish();
    CHECK(court.said().find("poll-skip 2") != std::string::npos);
}

TEST_CASE("poll-skip: a record may be missing if a replica had compacted it before the poll")
{
    for (bool const before : {true, false}) {
        Court court(of_polls());
        court.polled({log_of_three[0]});
        if (before)
            court.cleaned(2, {log_of_three[0]});
        court.polled({log_of_three[2]});
        court.cleaned(2, {log_of_three[0]});
        court.ends_with(1, log_of_three, 3);
        court.finish();
        CHECK(court.said() == (before ? "" : "poll-skip 1"));
    }
}

TEST_CASE("int-poll-skip: compaction excuses only the records that it removed")
{
    std::vector<BatchRef> const log = {stored(0, 0), stored(1, 1), stored(2, 2), stored(3, 3)};
    Court court(of_polls());
    court.cleaned(3, {log[0], log[2]});
    court.polled({log[0], log[3]});
    court.ends_with(1, log, 4);
    court.finish();
    CHECK(court.said() == "int-poll-skip 1");
}

TEST_CASE("int-nonmonotonic-poll: one poll returns an offset twice")
{
    Court court(of_polls());
    court.polled({log_of_three[0], log_of_three[1], log_of_three[1]});
    CHECK(court.said() == "int-nonmonotonic-poll 1");
}

}  // namespace odradek::kafka::check::test
