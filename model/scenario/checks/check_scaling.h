// Validates spare brokers, and add-broker and decommission steps, against the whole scenario.
#pragma once

namespace odradek::kafka {

class Decoder;
struct Node;

void check_scaling(Decoder& decoder, Node const& root);

}  // namespace odradek::kafka
