#include "tools/import/clients/spring_environment.h"

#include <algorithm>
#include <filesystem>
#include <tuple>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/config/values.h"
#include "tools/import/input/input_error.h"
#include "tools/import/input/pattern.h"
#include "tools/import/input/secrets.h"
#include "tools/import/yaml/field_reader.h"

namespace odradek::importer::clients {

namespace {

// Evaluates an expression such as `prod & !(eu | us)`. A comma means "or".
class ProfileExpression {
public:
    using Profiles = std::map<std::string, std::size_t, std::less<>>;

    ProfileExpression(Setting const& setting, Profiles const& active)
        : origin_{setting.origin}, rest_{setting.value}, active_{active}
    {
    }

    bool matches()
    {
        constexpr std::size_t longest = 1000;  // Bounds the recursion.
        require(rest_.size() <= longest);
        bool const result = alternatives();
        require(rest_.empty());
        return result;
    }

    [[nodiscard]] std::set<std::string> const& names() const { return names_; }

private:
    void require(bool condition) const
    {
        if (!condition)
            refuse(origin_, "invalid profile expression",
                   "combine profile names with !, &, | and parentheses");
    }

    bool accept(char symbol)
    {
        rest_ = trim(rest_);
        bool const found = rest_.starts_with(symbol);
        rest_.remove_prefix(found ? 1 : 0);
        return found;
    }

    bool alternatives()
    {
        bool result = operand();
        while (accept('&'))
            result = operand() && result;
        return accept('|') || accept(',') ? alternatives() || result : result;
    }

    bool operand()
    {
        if (accept('!'))
            return !operand();
        if (accept('(')) {
            bool const result = alternatives();
            require(accept(')'));
            return result;
        }
        std::string_view const name = rest_.substr(0, rest_.find_first_of("!&|,() "));
        require(!name.empty());
        rest_.remove_prefix(name.size());
        names_.insert(printable_key(name));
        return active_.contains(name);
    }

    Origin origin_;
    std::string_view rest_;
    Profiles const& active_;
    std::set<std::string> names_;
};

// Before Spring Boot 2.4, the key was spring.profiles.
bool is_profile_condition(Setting const& setting)
{
    std::string_view const key = setting.key;
    return !setting.value.empty() &&
           is_listed(key.substr(0, key.find_last_not_of(".0123456789") + 1),
                     "spring.config.activate.onprofile spring.profiles");
}

bool is_platform_condition(Setting const& setting)
{
    return setting.key == "spring.config.activate.oncloudplatform";
}

// The name of the environment variable that Spring finds for a property.
std::string spring_variable_name(std::string_view property)
{
    std::string name{property};
    for (char& c : name)
        if (c == '.' || c == '-')
            c = '_';
        else if (c >= 'a' && c <= 'z')
            c = static_cast<char>(c - 'a' + 'A');
    return name;
}

// Variables such as SPRING_KAFKA_PRODUCER_ACKS override every file.
SpringDocument spring_overrides(Variables const& variables)
{
    static Pattern const property(R"((spring\.(?:profiles\.|kafka\.(?:producer\.|consumer\.)"
                                  R"(|listener\.|template\.|streams\.)?))(.+))");
    SpringDocument document{{"--var"}};
    for (auto const& [name, value] : variables) {
        std::string dotted = kafka::lower(name);
        std::ranges::replace(dotted, '_', '.');
        if (auto const parts = property.match(dotted)) {
            variables.used->insert(name);
            std::string rest{(*parts)[2]};
            if (!is_listed(rest, "properties.* ssl.* security.* admin.* jaas.* retry.*"))
                std::erase(rest, '.');
            document.settings.push_back({{value, document.origin},
                                         canonical_spring_key(std::string{(*parts)[1]} + rest),
                                         name});
        }
    }
    return document;
}

// --profile also selects the services of Compose, so it can name profiles of other inputs.
Words requested_profiles(std::vector<SpringDocument> const& documents, ReadOptions const& options)
{
    std::set<std::string> known{"default"};
    std::set<std::string> keys;
    for (SpringDocument const& document : documents) {
        known.insert(SpringFileName{document.origin.file, options}.profile);
        for (Setting const& setting : document.settings)
            if (is_profile_condition(setting) || setting.key.starts_with("spring.profiles.")) {
                keys.insert(setting.key.substr(0, setting.key.find_last_not_of(".0123456789") + 1));
                keys.insert(setting.key);
                known.insert_range(split_at_any(setting.value, "!&|,() "));
            }
    }
    Words requested = options.profiles;
    std::erase_if(requested, [&](std::string const& name) {
        return !known.contains(name) &&
               !keys.contains(canonical_spring_key("spring.profiles.group." + name));
    });
    return requested;
}

bool is_connection_key(std::string_view key)
{
    static Pattern const connection(
        R"(spring\.kafka\.(?:producer\.|consumer\.)?(?:properties\.)?(?:bootstrap\.?servers.*)"
        R"(|(?:ssl|sasl|security|admin|jaas|schema\.registry|spring\.json)\..*|.*serializer))");
    return connection.matches(key);
}

}  // namespace

std::string canonical_spring_key(std::string_view key)
{
    std::string result;
    bool in_map = false;
    for (char const c : key) {
        if (c == '.' || c == '[') {
            result += result.ends_with('.') ? "" : ".";
            in_map = in_map || result.ends_with(".properties.");
        } else if (c != ']' && in_map) {
            result += c;
        } else if (c != ']' && c != '-' && c != '_') {
            result += kafka::lower({&c, 1});
        }
    }
    return result;
}

bool is_spring_kafka_key(std::string_view key)
{
    return is_listed(key, "spring.kafka.* spring.cloud.stream.*");
}

void ignore_spring_section(Facts& facts, Setting const& setting)
{
    std::string const& key = setting.spelling;
    auto const end = key.find_first_of(".[", key.starts_with("spring.") ? key.find('.') + 1 : 0);
    facts.notes.push_back({setting.origin, Note::Kind::ignored,
                           printable_key(key.substr(0, end)) + (end < key.size() ? ".*" : ""),
                           "not a Kafka setting"});
}

SpringFileName::SpringFileName(std::string const& path, ReadOptions const& options)
{
    std::string stem = file_stem(path);
    if (has_spring_file_name(path)) {
        if (auto const dash = stem.find('-'); dash != std::string::npos)
            profile = stem.substr(dash + 1);
        stem = "application";
    }
    for (std::string const& name : options.profiles)
        if (profile.empty() && stem.ends_with("-" + name)) {
            profile = name;
            stem.resize(stem.size() - name.size() - 1);
        }
    auto const directory = std::filesystem::path{path}.lexically_normal().parent_path();
    in_config_directory = directory.filename() == "config";
    application = ((in_config_directory ? directory.parent_path() : directory) / stem).string();
}

SpringEnvironment::SpringEnvironment(std::vector<SpringDocument> documents,
                                     ReadOptions const& options, Facts& facts)
    : options_{options},
      random_value_{facts.clients.empty() ? "random"
                                          : fmt::format("random{}", facts.clients.size())}
{
    documents.push_back({{spring_json_origin}, options.spring_json});
    for (SpringDocument& document : documents)
        for (Setting& setting : document.settings) {
            spellings_.insert(setting.key);
            if (setting.spelling != hidden_key)
                setting.spelling = setting.key;
            setting.key = canonical_spring_key(setting.key);
        }
    documents.push_back(spring_overrides(options.variables));
    requested_ = requested_profiles(documents, options);
    auto const rank = [&](SpringDocument const& document) {
        std::string const& file = document.origin.file;
        SpringFileName const name{file, options};
        auto const profile = active_.find(name.profile);
        return std::tuple{file == spring_json_origin,
                          file == "--var",
                          !file_stem(file).starts_with("bootstrap"),
                          profile == active_.end() ? 0 : profile->second + 1,
                          name.in_config_directory,
                          file.ends_with(".properties"),
                          file};
    };
    auto const is_weaker = [&](auto const& a, auto const& b) { return rank(a) < rank(b); };
    std::stable_sort(documents.begin(), documents.end(), is_weaker);
    activate_profiles(documents);
    std::stable_sort(documents.begin(), documents.end(), is_weaker);
    properties_.clear();
    for (SpringDocument const& document : documents)
        apply(document, facts);
}

VariableLookup SpringEnvironment::lookup()
{
    return [this](std::string_view name) -> VariableValue {
        std::string const key = canonical_spring_key(name);
        auto const found = properties_.find(key);
        bool const is_in_json =
            found != properties_.end() && found->second.origin.file == spring_json_origin;
        for (std::string const& variable :
             {std::string{name}, spring_variable_name(name), spring_variable_name(key)})
            if (auto value = lookup_in(options_.variables)(variable);
                value.is_defined() && !is_in_json)
                return value;
        if (key.starts_with("random."))
            return random_value_;
        // Only a name in lower case with dashes finds other spellings.
        bool const is_relaxed = name == kafka::lower(name) && name.find('_') == std::string::npos;
        if (found == properties_.end() || !(is_relaxed || spellings_.contains(name)))
            return std::nullopt;
        if (is_secret_key(name))
            return VariableValue::unknown();
        referenced_.insert(key);
        return found->second.value;
    };
}

bool SpringEnvironment::is_random(std::string_view value)
{
    bool found = false;
    expand_variables(value, VariableSyntax::spring, [&](std::string_view name) {
        found = found || name.starts_with("random.");
        return lookup()(name);
    });
    return found;
}

// The items of a YAML list, or of a comma-separated value.
void SpringEnvironment::append_items(Settings list, std::vector<std::string>& items)
{
    for (Setting& setting : list) {
        resolve_required(setting, VariableSyntax::spring, lookup());
        referenced_.insert(setting.key);
        if (!setting.reason.empty())
            assumption_ = setting.reason + ", which selects the profile";
        for (std::string_view const item : kafka::split(setting.value, ','))
            if (!trim(item).empty())
                items.emplace_back(trim(item));
    }
}

// A stronger document replaces a whole list, but the includes of all documents apply.
std::vector<std::string> SpringEnvironment::list(std::string const& key)
{
    std::vector<std::string> items;
    std::vector<Settings> const& lists = lists_[key];
    for (auto document_list = lists.rbegin(); document_list != lists.rend(); ++document_list)
        if (document_list == lists.rbegin() || key == "spring.profiles.include")
            append_items(*document_list, items);
    return items;
}

void SpringEnvironment::activate_profiles(std::vector<SpringDocument> const& documents)
{
    static Pattern const list_item(R"((.*)\.(\d+))");
    std::set<std::string> of_files;
    bool has_conditions = false;
    bool has_given_base = false;  // A given file without a profile has Kafka settings.
    bool has_given_choice = !requested_.empty();
    for (SpringDocument const& document : documents) {
        if (SpringFileName const name{document.origin.file, options_}; !name.profile.empty()) {
            has_conditions = true;
            if (!document.is_implicit)
                of_files.insert(name.profile);
        } else if (std::ranges::any_of(document.settings, is_profile_condition)) {
            has_conditions = true;
        } else if (std::ranges::none_of(document.settings, is_platform_condition)) {
            for (Setting const& setting : document.settings) {
                if (!document.is_implicit) {
                    has_given_base |= is_spring_kafka_key(setting.key) &&
                                      !document.origin.file.starts_with("--var");
                    has_given_choice |= setting.key.starts_with("spring.profiles.active");
                }
                properties_[setting.key] = setting;
                auto const item = list_item.match(setting.key);
                auto& lists = lists_[item ? std::string{(*item)[1]} : setting.key];
                if (!item || (*item)[2] == "0" || lists.empty())
                    lists.emplace_back();
                lists.back().push_back(setting);
            }
        }
    }
    if (!has_conditions)
        return;
    auto chosen = requested_.empty() ? list("spring.profiles.active") : requested_;
    // Naming only the file of one profile selects it. Beside a base file, it would hide that one.
    if ((chosen.empty() || !has_given_choice) && of_files.size() == 1 && !has_given_base) {
        chosen = {*of_files.begin()};
        assumption_ = fmt::format("the profile {} is active", printable_key(chosen.front()));
    }
    has_chosen_profiles_ = !chosen.empty();
    std::vector<std::string> pending = list("spring.profiles.include");
    pending.insert(pending.end(), chosen.begin(), chosen.end());
    if (pending.empty())
        pending = list("spring.profiles.default");
    if (pending.empty())
        pending = {"default"};
    std::reverse(pending.begin(), pending.end());
    while (!pending.empty()) {
        std::string const profile = pending.back();
        pending.pop_back();
        if (active_.emplace(profile, active_.size()).second) {
            auto const members = list(canonical_spring_key("spring.profiles.group." + profile));
            pending.insert(pending.end(), members.rbegin(), members.rend());
        }
    }
}

void SpringEnvironment::apply(SpringDocument const& document, Facts& facts)
{
    std::set<std::string> names;
    bool active = std::ranges::none_of(document.settings, is_profile_condition);
    for (Setting const& setting : document.settings)
        if (is_profile_condition(setting)) {
            ProfileExpression expression{setting, active_};
            active = expression.matches() || active;
            names.insert(expression.names().begin(), expression.names().end());
        }
    if (SpringFileName const name{document.origin.file, options_};
        !name.profile.empty() && !active_.contains(name.profile)) {
        active = false;
        names.insert(printable_key(name.profile));
    }
    bool const needs_platform =
        active && std::ranges::any_of(document.settings, is_platform_condition);
    bool skips_kafka = false;
    bool skips_behaviour = false;
    auto const ignore = [&](Setting const& setting, std::string reason) {
        if (is_spring_kafka_key(setting.key))
            add_note(facts, setting, Note::Kind::ignored, std::move(reason));
        else
            ignore_spring_section(facts, setting);
    };
    for (Setting const& setting : document.settings) {
        if (is_profile_condition(setting)) {
            add_note(facts, setting, Note::Kind::used, "decides whether its document is active");
        } else if (!active || needs_platform) {
            skips_kafka = skips_kafka || is_spring_kafka_key(setting.key);
            skips_behaviour |= is_spring_kafka_key(setting.key) && !is_connection_key(setting.key);
            ignore(setting, "its document is not active");
        } else if (auto const [entry, added] = properties_.emplace(setting.key, setting); !added) {
            ignore(std::exchange(entry->second, setting),
                   "overridden by " + place_of(setting.origin));
        }
    }
    if (!skips_kafka)
        return;
    inactive_.insert(names.begin(), names.end());
    if (skips_behaviour && (needs_platform || requested_.empty()))
        facts.notes.push_back(
            {document.origin,
             needs_platform || !has_chosen_profiles_ ? doubts_all() : impacts::as_deployed, "",
             needs_platform ? "the Kafka settings for a cloud platform are not applied"
                            : fmt::format("the Kafka settings that depend on the profile {} "
                                          "are not applied; select profiles with --profile",
                                          fmt::join(names, ", "))});
}

}  // namespace odradek::importer::clients
