#include "model/base/words/client.h"

#include "model/base/words/name.h"

namespace odradek::kafka::words {

sim::Note words_of(StartsOver const& event, sim::Who const& /*node_names*/)
{
    return {(event.without_metadata == sim::Duration{}
                 ? "no known broker can be reached"
                 : "no metadata for " + brief(event.without_metadata)) +
            "; reconnects to the bootstrap servers"};
}

sim::Note words_of(CallEnded const& event, sim::Who const& /*node_names*/)
{
    return {std::string(event.method) + (event.exception.empty()
                                             ? " succeeds"
                                             : " fails with " + std::string(event.exception))};
}

}  // namespace odradek::kafka::words
