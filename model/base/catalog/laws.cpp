#include "model/base/catalog/laws.h"

#include "model/base/catalog/law_table.h"

namespace odradek::kafka {

constinit std::span<Law const> const laws{law_table};

}  // namespace odradek::kafka
