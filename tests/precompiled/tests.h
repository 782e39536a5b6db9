// The headers that nearly every test of the model includes.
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

#include "model/base/messages/any.h"
#include "model/base/observations/any.h"
#include "model/cluster/cluster.h"
#include "model/cluster/process.h"
