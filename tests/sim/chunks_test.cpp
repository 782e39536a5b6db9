#include "sim/containers/chunks.h"

#include <cstddef>
#include <string>

#include <doctest/doctest.h>

namespace odradek::tests::chunks_test {

using odradek::sim::Chunks;

TEST_CASE("what is added to chunks is found by its number, and a copy grows by itself")
{
    Chunks<std::string> list;
    for (std::size_t i = 0; i < 37; ++i)
        list.emplace_back(std::to_string(i));
    Chunks<std::string> copy = list;
    for (std::size_t i = 37; i < 100; ++i)
        copy.emplace_back(std::to_string(i));
    list[20] = "another";
    CHECK(list.size() == 37);
    CHECK(list[20] == "another");
    REQUIRE(copy.size() == 100);
    for (std::size_t i = 0; i < copy.size(); ++i)
        CHECK(copy[i] == std::to_string(i));
}

}  // namespace odradek::tests::chunks_test
