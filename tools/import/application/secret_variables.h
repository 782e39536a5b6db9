// Finds the secrets among the variables of an application's .env files.
#pragma once

#include <string>
#include <vector>

#include "tools/import/input/env_reader.h"

namespace odradek::importer {

// True if the name suggests a secret, or the value contains a password.
bool is_secret_variable(std::string const& name, std::string const& value);

struct SecretValue {
    std::string variable;
    std::string value;      // The whole value, one of its lines, or the password in its URL.
    bool is_common{false};  // It also names a user, database or host.
};

std::vector<SecretValue> secrets_in(Environment const& values, bool are_all_secret = false);

}  // namespace odradek::importer
