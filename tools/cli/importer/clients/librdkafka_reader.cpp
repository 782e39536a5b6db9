// The rules between keys follow rd_kafka_conf_finalize() and rd_kafka_topic_conf_finalize().
#include "tools/cli/importer/clients/librdkafka_reader.h"

#include <algorithm>
#include <array>
#include <map>

#include <fmt/format.h>

#include "model/base/config/values.h"
#include "tools/cli/importer/clients/librdkafka_keys.h"
#include "tools/cli/importer/input/input_error.h"

namespace odradek::importer::clients {

namespace {

struct LibrdkafkaValue {
    std::string_view java_keys;
    std::string_view values;
    std::string_view java_value;
};

constexpr std::array librdkafka_values{
    LibrdkafkaValue{"auto.offset.reset", "smallest beginning", "earliest"},
    LibrdkafkaValue{"auto.offset.reset", "largest end", "latest"},
    LibrdkafkaValue{"auto.offset.reset", "error", "none"},
    LibrdkafkaValue{"delivery.timeout.ms metadata.max.age.ms metadata.recovery.rebootstrap.*",
                    "0 -1", "2147483647"},
    LibrdkafkaValue{"connections.max.idle.ms send.buffer.bytes receive.buffer.bytes", "0", "-1"},
};

class LibrdkafkaReader {
public:
    LibrdkafkaReader(ClientFacts& client, Facts& facts) : client_{client}, facts_{facts} {}

    void read(Setting setting, LibrdkafkaKey const& key, VariableLookup const& lookup)
    {
        if (key.type == Type::no_effect)
            return add_note(facts_, setting, Note::Kind::ignored, "no effect in a simulation");
        if (key.type == Type::not_simulated)
            return add_note(facts_, setting, Note::Kind::difference,
                            "the simulated client has no equivalent of this librdkafka setting");
        setting.spelling = std::exchange(setting.key, key.java_key());
        resolve_required(setting, VariableSyntax::properties, lookup);
        if (setting.key == "compression.type" && setting.value == "inherit")
            return add_note(facts_, setting, Note::Kind::ignored, "the global codec applies");
        setting.value = parse(setting, key);
        for (LibrdkafkaValue const& row : librdkafka_values)
            if (is_listed(setting.key, row.java_keys) && is_listed(setting.value, row.values))
                setting.value = row.java_value;
        if (auto const earlier = take(setting.key))
            add_note(facts_, *earlier, Note::Kind::ignored,
                     "overridden by " + place_of(setting.origin));
        settings_.emplace(key.java_key(), std::move(setting));
    }

    void finish()
    {
        if (client_.role == Role::producer) {
            add_idempotence_defaults();
            add_defaults();
            fit_timeouts();
            fit_batch_size();
            add_partitioner();
        } else {
            add_defaults();
            check_group_settings();
            add_commit_mode();
        }
        // The Java client would shorten a longer timeout to its own maximum.
        if (std::int64_t const setup = number("socket.connection.setup.timeout.ms");
            setup != 30'000)
            set_default("socket.connection.setup.timeout.max.ms", std::to_string(setup));
        for (auto& entry : settings_)
            client_.settings.push_back(std::move(entry.second));
    }

private:
    using Type = LibrdkafkaKey::Type;

    std::string parse(Setting const& setting, LibrdkafkaKey const& key)
    {
        std::string value = key.type == Type::text ? setting.value : kafka::lower(setting.value);
        if (key.type == Type::boolean) {
            if (!is_listed(value, "true t 1 false f 0"))
                refuse(setting.origin, subject_of(setting) + " is not a boolean",
                       "use true or false");
            return is_listed(value, "true t 1") ? "true" : "false";
        }
        if (key.type != Type::number)
            return value;
        std::int64_t fraction = 0;
        if (auto const dot = value.find('.'); setting.key == "linger.ms" && dot < value.size()) {
            fraction = parse_int64(value.substr(dot + 1), setting.origin, subject_of(setting));
            value.resize(dot);
        }
        std::int64_t whole =
            parse_int64(value, setting.origin, subject_of(setting), key.min, key.max);
        if (fraction != 0)
            add_note(facts_, setting, Note::Kind::difference,
                     fmt::format("rounded up to {} ms", ++whole));
        return std::to_string(setting.key == "buffer.memory" ? whole * 1024 : whole);
    }

    [[nodiscard]] std::string text(std::string const& key) const
    {
        return settings_.contains(key) ? settings_.at(key).value : "";
    }

    [[nodiscard]] std::int64_t number(std::string const& key, std::int64_t fallback = 0) const
    {
        return kafka::to_number(text(key)).value_or(fallback);
    }

    [[nodiscard]] bool is_declared(std::string const& key) const
    {
        return settings_.contains(key) && settings_.at(key).precedence == Precedence::declared;
    }

    std::optional<Setting> take(std::string const& key)
    {
        auto node = settings_.extract(key);
        return node ? std::optional{std::move(node.mapped())} : std::nullopt;
    }

    void set_default(std::string const& key, std::string value)
    {
        settings_.emplace(key, implied(client_, key, std::move(value), "librdkafka's default"));
    }

    [[noreturn]] void reject(std::string const& key, std::string const& problem) const
    {
        Setting const& setting = settings_.at(key);
        refuse(setting.origin, subject_of(setting) + " " + problem,
               "correct it; librdkafka rejects this configuration too");
    }

    // Lowers a value that the simulated client would reject or exceed.
    void lower_to(std::string const& key, std::int64_t limit, std::string const& reason)
    {
        set_default(key, "");
        Setting& setting = settings_.at(key);
        setting.value = std::to_string(limit);
        setting.reason = reason;
        if (is_declared(key))
            add_note(facts_, setting, Note::Kind::difference,
                     fmt::format("lowered to {}: {}", limit, reason));
    }

    void add_defaults()
    {
        for (LibrdkafkaKey const& key : librdkafka_keys())
            if (key.roles.has(client_.role) && !key.default_value.empty())
                set_default(key.java_key(), std::string{key.default_value});
    }

    void add_idempotence_defaults()
    {
        if (settings_.contains("transactional.id")) {
            std::int64_t const timeout = number("transaction.timeout.ms", 60'000);
            set_default("enable.idempotence", "true");
            set_default("delivery.timeout.ms", std::to_string(timeout));
            if (number("delivery.timeout.ms") > timeout &&
                number("delivery.timeout.ms") != INT32_MAX)
                reject("delivery.timeout.ms", "exceeds transaction.timeout.ms");
        }
        if (text("enable.idempotence") == "true")
            set_default("max.in.flight.requests.per.connection", "5");
    }

    void fit_timeouts()
    {
        if (is_declared("request.timeout.ms"))
            add_note(
                facts_, settings_.at("request.timeout.ms"), Note::Kind::difference,
                "the simulated client also retries after this time if a broker does not "
                "respond, which can duplicate records; librdkafka waits for socket.timeout.ms");
        std::int64_t const delivery = number("delivery.timeout.ms");
        if (delivery <= number("linger.ms")) {
            if (is_declared("linger.ms"))
                reject("linger.ms", "must be less than message.timeout.ms");
            lower_to("linger.ms", delivery - 1, "it must be less than message.timeout.ms");
        }
        std::int64_t const remaining = delivery - number("linger.ms");
        if (number("request.timeout.ms", 30'000) > remaining)
            lower_to("request.timeout.ms", remaining, "a request ends within message.timeout.ms");
    }

    void fit_batch_size()
    {
        if (number("batch.size") > number("max.request.size"))
            lower_to("batch.size", number("max.request.size"), "message.max.bytes limits a batch");
        constexpr std::int64_t open_batches = 32;
        std::int64_t const limit =
            number("buffer.memory") / (is_declared("batch.size") ? 1 : open_batches);
        if (number("batch.size") > limit)
            lower_to("batch.size", limit,
                     "the simulated client reserves buffer memory for whole batches");
    }

    void add_partitioner()
    {
        if (!is_listed(
                text("partitioner"),
                "random consistent consistent_random murmur2 murmur2_random fnv1a fnv1a_random"))
            reject("partitioner", "is not a known partitioner");
        std::int64_t const sticky =
            number("sticky.partitioning.linger.ms",
                   std::min<std::int64_t>(2 * number("linger.ms"), 900'000));
        if (auto const given = take("sticky.partitioning.linger.ms"))
            add_note(facts_, *given, Note::Kind::used, "sets the partitioner's stickyLinger");
        Setting field = std::move(settings_.extract("partitioner").mapped());
        field.value = sticky == 10 ? fmt::format(R"("{}")", field.value)
                                   : fmt::format(R"({{ "name": "{}", "stickyLinger": "{}ms" }})",
                                                 field.value, sticky);
        client_.fields.push_back(std::move(field));
    }

    void check_group_settings() const
    {
        if (text("group.protocol") == "consumer")
            return;
        if (number("max.poll.interval.ms", 300'000) < number("session.timeout.ms", 45'000)) {
            if (is_declared("max.poll.interval.ms"))
                reject("max.poll.interval.ms", "is less than session.timeout.ms");
            reject("session.timeout.ms", "exceeds max.poll.interval.ms");
        }
    }

    void add_commit_mode()
    {
        client_.fields.push_back(
            implied(client_, "commitOffset", R"("last-record")", "librdkafka's behaviour"));
        if (text("auto.commit.interval.ms") == "0") {
            Setting off = std::move(settings_.extract("auto.commit.interval.ms").mapped());
            off.key = "enable.auto.commit";
            off.value = "false";
            if (auto const given = take(off.key))
                add_note(facts_, *given, Note::Kind::ignored,
                         "an interval of 0 disables auto-commit");
            settings_.emplace(off.key, off);
        }
        auto const store = take("enable.auto.offset.store");
        if (text("enable.auto.commit") == "false") {
            if (store)
                add_note(facts_, *store, Note::Kind::ignored,
                         "the application commits its offsets");
        } else if (store && store->value == "false") {
            add_note(facts_, *store, Note::Kind::used, "only processed records are committed");
            client_.fields.push_back(
                implied(client_, "commit", R"("auto")",
                        "the application stores each offset after processing the record",
                        Precedence::assumed));
        } else {
            facts_.notes.push_back(
                {store ? store->origin : client_.origin, Note::Kind::difference,
                 "enable.auto.offset.store",
                 "librdkafka can commit a record that is still being processed, so a consumer "
                 "crash can lose it; the simulated consumer commits only processed records"});
        }
    }

    ClientFacts& client_;
    Facts& facts_;
    std::map<std::string, Setting> settings_;  // By the Java client's key.
};

}  // namespace

void read_librdkafka(Settings const& settings, VariableLookup const& lookup, ClientFacts& client,
                     Facts& facts)
{
    LibrdkafkaReader reader{client, facts};
    for (Setting const& setting : settings)
        if (LibrdkafkaKey const* const key = find_librdkafka_key(setting.key, client.role))
            reader.read(setting, *key, lookup);
    reader.finish();
}

}  // namespace odradek::importer::clients
