// Source: org.apache.kafka.common.utils.Utils.getDateTime.
#include "model/base/text/datetime.h"

#include <fmt/format.h>

#include "model/base/text/civil_date.h"

namespace odradek::kafka {

namespace {

// Takes so many digits from the front; -1: there are none.
int take_number(std::string_view& text, std::size_t digits)
{
    if (text.size() < digits)
        return -1;
    int number = 0;
    for (char const c : text.substr(0, digits)) {
        if (c < '0' || c > '9')
            return -1;
        number = number * 10 + (c - '0');
    }
    text.remove_prefix(digits);
    return number;
}

bool take(std::string_view& text, char wanted)
{
    if (text.empty() || text.front() != wanted)
        return false;
    text.remove_prefix(1);
    return true;
}

// Minutes east of Greenwich.
std::optional<int> zone(std::string_view text)
{
    if (text.empty() || text == "Z")
        return 0;
    int const sign = text.front() == '-' ? -1 : 1;
    if (!take(text, '+') && !take(text, '-'))
        return std::nullopt;
    int const hours = take_number(text, 2);
    take(text, ':');
    int const minutes = text.empty() ? 0 : take_number(text, 2);
    if (hours < 0 || minutes < 0 || !text.empty())
        return std::nullopt;
    return sign * (hours * 60 + minutes);
}

}  // namespace

std::optional<std::int64_t> datetime_ms(std::string_view text)
{
    int const year = take_number(text, 4);
    bool good = take(text, '-');
    int const month = take_number(text, 2);
    good = take(text, '-') && good;
    int const day = take_number(text, 2);
    good = take(text, 'T') && good;
    int const hour = take_number(text, 2);
    good = take(text, ':') && good;
    int const minute = take_number(text, 2);
    good = take(text, ':') && good;
    int const second = take_number(text, 2);
    int const ms = take(text, '.') ? take_number(text, 3) : 0;
    std::optional<int> const offset = zone(text);
    CivilDate const date{year, month, day};
    std::int64_t const days = days_of(date);
    CivilDate const back = civil_date(days);  // 30 February is another day.
    bool const is_day = back.month == month && back.day == day;
    if (!good || !offset || year < 0 || !is_day || hour < 0 || hour > 23 || minute < 0 ||
        minute > 59 || second < 0 || second > 59 || ms < 0)
        return std::nullopt;
    std::int64_t const minutes = days * 1440 + hour * 60 + minute - *offset;
    return (minutes * 60 + second) * 1000 + ms;
}

std::string datetime_text(std::int64_t ms)
{
    constexpr std::int64_t day_ms = 86'400'000;
    std::int64_t const days = ms / day_ms - (ms % day_ms < 0 ? 1 : 0);
    std::int64_t const of_day = ms - days * day_ms;
    CivilDate const date = civil_date(days);
    return fmt::format("{:04}-{:02}-{:02}T{:02}:{:02}:{:02}.{:03}", date.year, date.month, date.day,
                       of_day / 3'600'000, of_day / 60'000 % 60, of_day / 1000 % 60, of_day % 1000);
}

}  // namespace odradek::kafka
