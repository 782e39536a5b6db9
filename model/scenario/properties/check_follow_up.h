// Rejects a property whose `notFollowedBy`, `within` and `match` do not fit together.
#pragma once

namespace odradek::kafka {

class Decoder;
class Fields;
struct Sometimes;

// Returns false if the property cannot be checked.
bool check_follow_up(Decoder& decoder, Fields& fields, Sometimes const& property);

}  // namespace odradek::kafka
