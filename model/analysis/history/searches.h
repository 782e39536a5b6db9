// The searches that find_anomalies() is made of. Each adds what it finds.
#pragma once

#include "model/analysis/history/anomalies.h"
#include "model/analysis/history/evidence.h"

namespace odradek::kafka::history {

// What is wrong with single messages: lost, unseen, read and should not be, at the wrong place.
void find_message_faults(History const& history, Evidence const& evidence, Anomalies& anomalies);
// What is wrong with the order in which clients sent and polled.
void find_jumps(History const& history, Evidence const& evidence, Anomalies& anomalies);
// Operations that would each have to come before the other.
void find_cycles(History const& history, Evidence const& evidence, bool ww_deps,
                 Anomalies& anomalies);

}  // namespace odradek::kafka::history
