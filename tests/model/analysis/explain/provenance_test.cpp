#include "model/analysis/explain/provenance.h"

#include <doctest/doctest.h>

namespace odradek::kafka::explain {

TEST_CASE("state is attributed to its last change and to the last step that noticed it since")
{
    Matter const orders{Matter::Kind::partition, "orders-0", {}};
    Provenance provenance;
    CHECK(provenance.of(orders).empty());
    provenance.change(orders, 3);
    provenance.notice(orders, 5);
    provenance.notice(orders, 8);
    CHECK(provenance.of(orders) == std::vector<Provenance::Step>{3, 8});
    provenance.change(orders, 9);
    CHECK(provenance.of(orders) == std::vector<Provenance::Step>{9});
}

TEST_CASE("a committed change is attributed to the oldest uncommitted decision of its process")
{
    Matter const orders{Matter::Kind::partition, "orders-0", {}};
    sim::Subject const decided = subject(Matter::Kind::partition, "orders-0");
    Provenance provenance;
    provenance.decide("controller-0", decided, 4);
    provenance.decide("controller-0", decided, 6);
    provenance.decide("controller-1", decided, 7);
    CHECK(provenance.settle("controller-0", orders) == 4);
    CHECK(provenance.settle("controller-0", orders) == 6);
    CHECK_FALSE(provenance.settle("controller-0", orders));
    provenance.forget_decisions("controller-1");
    CHECK_FALSE(provenance.settle("controller-1", orders));
}

}  // namespace odradek::kafka::explain
