#include <cstdint>
#include <string>

#include <doctest/doctest.h>

#include "model/base/text/utf8.h"

namespace odradek::tests::utf8_test {

TEST_CASE("the first and last character of each UTF-8 range is valid")
{
    std::string text;
    for (std::uint32_t const character :
         {0x0, 0x7f, 0x80, 0x7ff, 0x800, 0xd7ff, 0xe000, 0xffff, 0x10000, 0x10ffff})
        kafka::append_utf8(text, character);
    CHECK(kafka::utf8_until(text) == text.size());
}

TEST_CASE("overlong forms, surrogates, too large values and cut characters are not UTF-8")
{
    for (std::string const bytes : {"\xc1\xbf", "\xe0\x9f\xbf", "\xf0\x8f\xbf\xbf", "\xed\xa0\x80",
                                    "\xf4\x90\x80\x80", "\xe2\x82", "\x80"})
        CHECK(kafka::utf8_until("ab" + bytes) == 2);
}

TEST_CASE("only a byte order mark selects an encoding other than UTF-8")
{
    using namespace std::string_view_literals;
    for (std::string_view const bytes :
         {"a\U0001f600"sv, "\ufeffa\U0001f600"sv, "\xff\xfe\x61\0\x3d\xd8\0\xde"sv,
          "\xfe\xff\0\x61\xd8\x3d\xde\0"sv})
        CHECK(kafka::decode_text(bytes) == "a\U0001f600");
    for (std::string_view const bytes : {""sv, "a\0b\0"sv, "caf\xe9"sv})
        CHECK(kafka::decode_text(bytes) == bytes);
}

TEST_CASE("an invalid byte is replaced without the character that follows it")
{
    CHECK(kafka::valid_utf8("\xe9\n\u00e9\xe2\x82") == "\ufffd\n\u00e9\ufffd\ufffd");
}

}  // namespace odradek::tests::utf8_test
