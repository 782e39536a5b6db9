// Histories in few words, and what is found in them in few words.
#pragma once

#include <string>
#include <string_view>

#include "model/analysis/history/anomalies.h"

namespace odradek::kafka::history::test {

// One event a line, numbered from 1: who, what became of it, and what it did:
//
//   0 ok   send x@1=a x=b poll y@2=c y@3=d   sent a, at offset 1, and b, nobody knows where; polled
//   y 1 info assign x y 2 invoke                                  began what a later line completes
//
// Where nobody has begun it, an operation begins right before it completes.
History told(std::string_view events);

// Every anomaly on a line of its own: its kind, then key, values, and lines of the operations.
std::string found(History const& history, Expected const& expected = {});
std::string found(std::string_view events, Expected const& expected = {});

}  // namespace odradek::kafka::history::test
