// What nearly every file of the model includes, parsed once. It only saves time: each file still
// names what it uses, and a build with -Db_pch=false holds it to that.
#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <fmt/format.h>

#include "model/base/config/server_config.h"
#include "model/base/messages/any.h"
#include "model/base/process/out.h"
#include "model/kafka/metadata/image.h"
