// Clojure's notation as JSON: what Jepsen writes as history.edn is read as it is.
#pragma once

#include <string>
#include <string_view>

namespace odradek::kafka::history {

// `{:type :ok, :value [[:send 5 [0 1]]]}`
bool is_edn(std::string_view line);

// `{"type":"ok","value":[["send",5,[0,1]]]}`. Keywords and symbols become texts; lists, vectors and
// sets lists; tags go. Throws Malformed (malformed.h).
std::string json_of_edn(std::string_view line);

}  // namespace odradek::kafka::history
