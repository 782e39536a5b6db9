// Keeps passwords out of messages and files. No run depends on the values of Kafka's password keys.
// The passwords of SASL users are replaced with hashes, which verify the same clients.
#pragma once

#include <string>
#include <string_view>

namespace odradek::kafka {

struct Node;

inline constexpr char const* hidden_password = "********";

// The complete executable installs these hooks at startup. The base executable, which has no
// cryptography and no real clients to authenticate, keeps the defaults.
struct PasswordHooks {
    // Hashes a password. An argument that is already a hash is returned unchanged.
    std::string (*hash)(std::string const& password) = [](std::string const&) -> std::string {
        return hidden_password;
    };
    // Overwrites the passwords that `hash` has seen.
    std::string (*hide)(std::string text) = [](std::string text) { return text; };
};
PasswordHooks& password_hooks();

// Replaces the passwords in a scenario, except in the `env` and `command` of programs.
void hide_passwords(Node& node);

// For display: overwrites the value in `"KEY": VALUE` and `KEY=VALUE` with as many asterisks. The
// text may be invalid JSON, and the key may be misspelt.
std::string mask_passwords(std::string_view text);

// For JSON with timeline steps. Other text is returned unchanged.
std::string hide_step_passwords(std::string const& json);

// Hides the passwords in an argument of --set or a similar option. The result still reproduces the
// same run.
std::string mask_setting(std::string const& setting);

}  // namespace odradek::kafka
