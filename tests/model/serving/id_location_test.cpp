#include <string>

#include <doctest/doctest.h>

#include "model/serving/application/flows/id_location.h"

namespace odradek::tests::id_location_test {

namespace {

std::string id_in(std::string const& location, std::string const& value)
{
    kafka::RecordInFile record;
    record.value = value;
    return kafka::serving::IdLocation(location).read(record);
}

}  // namespace

TEST_CASE("an ID is the scalar at its JSON pointer, not one of the same name elsewhere")
{
    std::string const value =
        R"({"a":{"id":1},"l":[[7],{"id":1.50},"x\u00e9\n"],"id":-2,"no":null,"ok":true})";
    CHECK(id_in("json:/id", value) == "-2");
    CHECK(id_in("json:/a/id", value) == "1");
    CHECK(id_in("json:/l/0/0", value) == "7");
    CHECK(id_in("json:/l/1/id", value) == "1.50");
    CHECK(id_in("json:/l/2", value) == "x\u00e9\n");
    CHECK(id_in("json:/ok", value) == "true");
    for (char const* const location : {"json:/a", "json:/no", "json:/l/3", "json:/id/x"})
        CHECK(id_in(location, value).empty());
}

TEST_CASE("invalid JSON hides only the IDs that it precedes or touches")
{
    CHECK(id_in("json:/id", R"({"id":"a","price":NaN})") == "a");
    CHECK(id_in("json:/id", R"({"price":NaN,"id":"a"})").empty());
    CHECK(id_in("json:/id", R"({"id":007})").empty());
    CHECK(id_in("json:/id", std::string(1'000'000, '[')).empty());
}

}  // namespace odradek::tests::id_location_test
