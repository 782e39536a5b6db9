// The text of configuration values and how it reads; what the files of config.h share.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/config/check.h"
#include "model/base/config/keys.h"
#include "sim/random/ratio.h"
#include "sim/time.h"

namespace odradek::kafka {

// The parts between the separators; one more than there are of them.
std::vector<std::string_view> split(std::string_view text, char separator);

// The whole text as a whole number.
std::optional<std::int64_t> to_number(std::string_view text);

// A duration in ISO 8601 as Java reads it (Duration.parse): "PT1H30M", "P2DT0.5S". Nothing if it is
// none, is negative, or does not fit.
std::optional<sim::Duration> to_iso_duration(std::string_view text);

// In ASCII.
std::string lower(std::string_view text);

// An assignor of the broker's by its class or its name: "uniform" for "....UniformAssignor".
std::string server_assignor(std::string_view name);

// A decimal, its sign left out: "0.5". To 18 digits behind the dot; what is more than 2^62 is 2^62.
sim::Ratio to_ratio(std::string_view text);

// By the end of a key's name, in milliseconds: "offsets.retention.minutes" counts in 60000; 0: it
// does not say.
std::int64_t time_unit_of(std::string_view key);

// The number that a value of another form stands for: 2147483647 for "Integer.MAX_VALUE", 604800000
// for "7d" of a key in milliseconds; empty: none.
std::string number_meant(ConfigKey const& key, std::string_view value);

// What one key is set to, or its default, in the form that somebody needs.
class ConfigValue {
public:
    ConfigValue(std::string_view key, std::optional<std::string> value)
        : key_(key), text_(std::move(value))
    {
    }

    std::optional<std::string> const& text() const { return text_; }  // Nothing is Kafka's null.
    bool is(std::string_view word) const { return text_ == word; }
    bool truth() const { return text_ && lower(*text_) == "true"; }
    std::int64_t number() const { return to_number(text_.value_or("")).value_or(0); }
    sim::Ratio decimal() const { return to_ratio(text_.value_or("0")); }
    // In the unit that ends the key's name; unset, negative or too long for a run is for ever.
    sim::Duration time() const;
    std::vector<std::string> words() const;  // The items of a list.
    bool has_word(std::string_view word) const;

private:
    std::string_view key_;
    std::optional<std::string> text_;
};

// The values of one scope's keys: those that were set, else the version's defaults.
class ConfigValues {
public:
    ConfigValues(KafkaVersion version, Scope scope, ConfigMap const& overrides)
        : version_{version}, scope_{scope}, overrides_{overrides}
    {
    }

    ConfigValue operator[](ConfigKey const& key) const;
    ConfigValue operator[](std::string_view name) const;
    bool is_set(std::string_view name) const { return overrides_.contains(name); }
    bool exists(std::string_view name) const { return find_key(name, scope_)->exists_in(version_); }

    std::optional<std::string> text(std::string_view name) const { return (*this)[name].text(); }
    bool truth(std::string_view name) const { return (*this)[name].truth(); }
    std::int64_t number(std::string_view name) const { return (*this)[name].number(); }
    sim::Duration time(std::string_view name) const { return (*this)[name].time(); }

private:
    KafkaVersion version_;
    Scope scope_;
    ConfigMap const& overrides_;
};

// What contradicts itself in a server's configuration of consumer groups.
void check_group_rules(ConfigValues const& values, std::vector<ConfigProblem>& problems);

}  // namespace odradek::kafka
