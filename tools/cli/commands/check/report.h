// What `odradek check` says of a history: for people, and as JSON.
#pragma once

#include <cstdio>
#include <optional>
#include <string>

#include "model/analysis/history/anomalies.h"
#include "model/analysis/history/progress.h"
#include "tools/cli/output/terminal.h"

namespace odradek::cli {

// Everything that is known, for whoever writes about it.
struct CheckedHistory {
    std::string name;
    kafka::history::History const& history;
    kafka::history::Expected expected;
    kafka::history::Anomalies anomalies;
    std::optional<kafka::history::Lag> worst_lag;
    kafka::history::ConsumeCounts consumed;

    // Kinds that are no error; they are the others.
    bool allows(kafka::history::Kind kind) const
    {
        return kafka::history::is_allowed(kind, expected);
    }
    bool valid() const
    {
        for (kafka::history::Kind const kind : anomalies.kinds())
            if (!allows(kind))
                return false;
        return true;
    }
};

// {"schema":"odradek/check/1","valid":...,"errors":[...],"anomalies":{...},...}, written as it
// goes: there may be millions.
void write_json(CheckedHistory const& checked, std::FILE* file);

// At most a screen, unless `all` are to be named.
std::string check_text(CheckedHistory const& checked, bool all, Paint const& paint);

}  // namespace odradek::cli
