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

}  // namespace odradek::kafka::words
