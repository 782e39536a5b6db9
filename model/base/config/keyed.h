// Fields that keys fill. A field has the name of its key, a time without the unit:
// replica_lag_time_max is replica.lag.time.max.ms. So a key is declared once, in its row of the
// table, and once more only as what a role reads.
#pragma once

#include "sim/trace/describe.h"

// Lists all fields of a struct. A forgotten one does not compile, and one that has no key's name is
// found by the first who resolves a configuration.
#define KEYED(Type, ...)                                                                           \
    template <class Visit>                                                                         \
    void for_each_keyed(Type& keyed, Visit const& visit)                                           \
    {                                                                                              \
        auto& [__VA_ARGS__] = keyed;                                                               \
        ODRADEK_FOR_EACH(ODRADEK_VISIT, __VA_ARGS__)                                               \
    }
