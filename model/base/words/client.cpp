#include "model/base/words/client.h"

#include "model/base/words/name.h"

namespace odradek::kafka::words {

sim::Note words_of(StartsOver const& is, sim::Who const& /*who*/)
{
    return {(is.without_metadata == sim::Duration{}
                 ? "no known broker can be reached"
                 : "no metadata for " + brief(is.without_metadata)) +
            "; reconnects to the bootstrap servers"};
}

}  // namespace odradek::kafka::words
