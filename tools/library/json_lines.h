// Serves simulations to the Python package, with one JSON object per line in each direction.
//
// A request has an "op", and gets {"result": ...} or {"error": KIND, "message": ...}. Before that,
// the server can call the client: {"property": N} evaluates a property, {"listener": CONSUMER}
// runs a rebalance listener, and {"test": SIMULATION} runs the test of a search. The client can
// then send further requests, and ends the call with the op "return". The response to a command on
// a simulation also has "unreported": the message with which the test must fail if it ends now, or
// an empty text.
#pragma once

#include <iosfwd>

namespace odradek {

// Returns at the end of the input.
void serve_json_lines(std::istream& input, std::ostream& output);

}  // namespace odradek
