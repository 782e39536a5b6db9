// Which variants of a scenario's sweep are meant.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "model/scenario/scenario.h"

namespace odradek::cli {

// By name or number, as --variant has it; all when it is empty. UserError (64) if there is none.
std::vector<std::size_t> chosen_variants(std::vector<kafka::Scenario> const& all,
                                         std::string const& wanted);

}  // namespace odradek::cli
