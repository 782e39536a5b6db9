// What nearly every test of the model includes, parsed once; see model/precompiled/model.h.
#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "model/cluster/cluster.h"
#include "model/cluster/process.h"
#include "model/messages/any.h"
#include "model/observations/any.h"
