// The date of a day, in UTC and without any library that looks at the machine it runs on.
#pragma once

#include <cstdint>

namespace odradek::kafka {

struct CivilDate {
    std::int64_t year{1970};
    std::int64_t month{1};
    std::int64_t day{1};
};

// Of that many days since 1970 (Hinnant: chrono-compatible low-level date algorithms).
constexpr CivilDate civil_date(std::int64_t days)
{
    std::int64_t const shifted = days + 719'468;
    std::int64_t const era = (shifted >= 0 ? shifted : shifted - 146'096) / 146'097;
    std::int64_t const of_era = shifted - era * 146'097;
    std::int64_t const year_of_era =
        (of_era - of_era / 1460 + of_era / 36'524 - of_era / 146'096) / 365;
    std::int64_t const of_year = of_era - (365 * year_of_era + year_of_era / 4 - year_of_era / 100);
    std::int64_t const from_march = (5 * of_year + 2) / 153;
    std::int64_t const month = from_march < 10 ? from_march + 3 : from_march - 9;
    return {year_of_era + era * 400 + (month <= 2 ? 1 : 0), month,
            of_year - (153 * from_march + 2) / 5 + 1};
}
// The other way: days since 1970.
constexpr std::int64_t days_of(CivilDate date)
{
    std::int64_t const year = date.year - (date.month <= 2 ? 1 : 0);
    std::int64_t const era = (year >= 0 ? year : year - 399) / 400;
    std::int64_t const of_era = year - era * 400;
    std::int64_t const from_march = date.month > 2 ? date.month - 3 : date.month + 9;
    std::int64_t const of_year = (153 * from_march + 2) / 5 + date.day - 1;
    return era * 146'097 + of_era * 365 + of_era / 4 - of_era / 100 + of_year - 719'468;
}
static_assert(days_of({1970, 1, 1}) == 0 && days_of({2024, 2, 29}) == 19'782);
static_assert(civil_date(0).year == 1970 && civil_date(59).month == 3 && civil_date(59).day == 1);
static_assert(civil_date(19'782).year == 2024 && civil_date(19'782).month == 2 &&
              civil_date(19'782).day == 29);

}  // namespace odradek::kafka
