// The declarations that every command needs.
#pragma once

#include "tools/cli/runner/options/verb.h"
