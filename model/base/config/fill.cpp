#include "model/base/config/fill.h"

#include <algorithm>

#include "sim/ensure.h"

namespace odradek::kafka {

void read(ConfigValue const& value, bool& field) { field = value.truth(); }

void read(ConfigValue const& value, std::int32_t& field)
{
    field = static_cast<std::int32_t>(value.number());
}

void read(ConfigValue const& value, std::int64_t& field) { field = value.number(); }

void read(ConfigValue const& value, sim::Duration& field) { field = value.time(); }

void read(ConfigValue const& value, sim::Ratio& field) { field = value.decimal(); }

void read(ConfigValue const& value, std::string& field) { field = value.text().value_or(""); }

void read(ConfigValue const& value, Codec& field)
{
    std::string const name = value.text().value_or("");
    field = Codec::none;
    for (Codec const codec : {Codec::gzip, Codec::snappy, Codec::lz4, Codec::zstd})
        if (name == to_string(codec))
            field = codec;
}

void read(ConfigValue const& value, std::optional<Codec>& field)
{
    if (value.is("producer"))
        field.reset();
    else
        read(value, field.emplace());
}

void read(ConfigValue const& value, TimestampType& field)
{
    field = value.is("LogAppendTime") ? TimestampType::log_append_time : TimestampType::create_time;
}

void read(ConfigValue const& value, CleanupPolicy& field)
{
    field = {.compacts = value.has_word("compact"), .deletes = value.has_word("delete")};
}

void read(ConfigValue const& value, Acks& field)
{
    field = value.is("0") ? Acks::none : value.is("1") ? Acks::leader : Acks::all;
}

void read(ConfigValue const& value, IsolationLevel& field)
{
    field = value.is("read_committed") ? IsolationLevel::read_committed
                                       : IsolationLevel::read_uncommitted;
}

ConfigKey const& key_of_field(std::string_view field, Scope scope)
{
    std::string name{field};
    std::replace(name.begin(), name.end(), '_', '.');
    ConfigKey const* key = find_key(name, scope);
    for (std::string_view const unit : {".ms", ".seconds", ".minutes"})
        if (key == nullptr)
            key = find_key(name + std::string{unit}, scope);
    ENSURE(key != nullptr, "a configuration field must be named after a known key");
    return *key;
}

}  // namespace odradek::kafka
