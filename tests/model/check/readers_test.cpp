#include "model/check/clients/readers.h"

#include <string>
#include <vector>

#include <doctest/doctest.h>

namespace odradek::tests::readers_test {

using kafka::check::ReaderName;
using kafka::check::Readers;

TEST_CASE("group members share one entry, and every other client has its own")
{
    Readers<int> polls;
    polls.join(4, "shop");
    polls.join(1, "shop");
    polls.join(2, "billing");
    for (unsigned const client : {4U, 1U, 2U, 7U, 0U, 7U, 1U})
        ++polls.of_client(client);
    CHECK(polls.of_group("shop") == 3);
    CHECK(polls.is_member(2));
    CHECK_FALSE(polls.is_member(7));
    CHECK_FALSE(polls.is_member(3));
    CHECK(polls.find({"", 3}) == nullptr);
    std::vector<std::string> all;
    polls.for_each([&](ReaderName const& name, int count) {
        all.push_back((name.group.empty() ? std::to_string(name.client) : name.group) + ": " +
                      std::to_string(count));
    });
    CHECK(all == std::vector<std::string>{"0: 1", "7: 2", "billing: 1", "shop: 3"});
}

TEST_CASE("a client's earlier entry stays separate after it joins a group")
{
    Readers<int> polls;
    ++polls.of_client(1);
    polls.join(1, "shop");
    CHECK(polls.of_client(1) == 0);
    CHECK(polls.name_of(1) == ReaderName{"shop", 0});
    REQUIRE(polls.find({"", 1}) != nullptr);
    CHECK(*polls.find({"", 1}) == 1);
}

}  // namespace odradek::tests::readers_test
