// An HTTP call that each instance of a program needs after every start, for example to begin
// consuming. It is not an input, so no check counts it.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "model/serving/programs/recovery_rounds.h"

namespace odradek::kafka::serving {

class StartCall {
public:
    explicit StartCall(HttpCaller caller) : caller_(std::move(caller)) { caller_.stop(); }

    void advance(ProgramContext const& context, RecoveryRounds::Instances const& instances,
                 HttpCaller::Servers const& servers);
    void on_stream_output(ProgramContext const& context, ExternalOutput const& output)
    {
        caller_.on_stream_output(context, output);
    }
    void add_notices(kafka::Findings& notices) const;

private:
    bool has_reached(ProgramInstance const& instance) const;

    HttpCaller caller_;
    std::map<std::uint32_t, sim::Instant> next_attempts_;  // By instance.
};

}  // namespace odradek::kafka::serving
