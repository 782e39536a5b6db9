#include "sim/containers/numbered.h"

#include <cstddef>
#include <string>
#include <utility>

#include <doctest/doctest.h>

namespace odradek::tests::numbered_test {

using odradek::sim::BrokenLaw;
using odradek::sim::Numbered;

TEST_CASE("items are found by index, and a copy is independent")
{
    Numbered<std::string> list;
    for (std::size_t i = 0; i < 37; ++i)
        list.add(std::to_string(i));
    Numbered<std::string> copy;
    copy = list;
    copy.add("one more");
    list[20] = "another";
    CHECK(list.size() == 37);
    REQUIRE(copy.size() == 38);
    CHECK(copy[20] == "20");
    CHECK(copy[37] == "one more");
}

TEST_CASE("removal moves the last item into the freed index")
{
    Numbered<std::string> list;
    for (char const* const name : {"a", "b", "c"})
        list.add(name);
    list.remove(0);
    CHECK(list[0] == "c");
    list.remove(1);
    CHECK(list[0] == "c");
    CHECK_THROWS_AS(list[1], BrokenLaw);
    CHECK_THROWS_AS(list.remove(1), BrokenLaw);
    CHECK(list.size() == 1);
}

TEST_CASE("an index out of range throws")
{
    Numbered<int> list;
    CHECK_THROWS_AS(list[0], BrokenLaw);
    list.add(7);
    CHECK(list[0] == 7);
    CHECK_THROWS_AS(list[1], BrokenLaw);
    CHECK_THROWS_AS(std::as_const(list)[1], BrokenLaw);
}

}  // namespace odradek::tests::numbered_test
