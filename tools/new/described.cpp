#include "tools/new/described.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "model/config/values.h"
#include "sim/trace/one_line.h"
#include "tools/kafka/java_properties.h"
#include "tools/text/plain_text.h"
#include "tools/text/user_error.h"

namespace odradek::cli {

namespace {

constexpr std::string_view blanks_and_tabs = " \t";

std::string_view trimmed(std::string_view text)
{
    std::size_t const begin = std::min(text.find_first_not_of(blanks_and_tabs), text.size());
    return text.substr(begin, text.find_last_not_of(blanks_and_tabs) + 1 - begin);
}

[[noreturn]] void refuse_line(std::string const& file, std::size_t line, std::string const& what,
                              std::string const& right)
{
    throw UserError{ExitCode::invalid, fmt::format("{}:{}", file, line), what, right};
}

// "a=b,c,d=e": a comma that no name follows is part of the value, as in cleanup.policy.
kafka::ConfigMap configs_in(std::string_view list)
{
    kafka::ConfigMap configs;
    std::string* value = nullptr;
    for (std::string_view const part : kafka::split(list, ',')) {
        std::size_t const equals = part.find('=');
        if (equals != std::string_view::npos)
            value = &(configs[std::string{trimmed(part.substr(0, equals))}] =
                          trimmed(part.substr(equals + 1)));
        else if (value != nullptr && !trimmed(part).empty())
            *value += fmt::format(",{}", trimmed(part));
    }
    return configs;
}

// ---- kafka-topics --describe. Between its fields stand tabs, or what has become of them.

// What stands behind a label, up to the next blank; nothing where the line has no such label.
std::optional<std::string_view> after_label(std::string_view line, std::string_view label)
{
    for (std::size_t at = line.find(label); at != std::string_view::npos;
         at = line.find(label, at + 1)) {
        bool const begins = at == 0 || blanks_and_tabs.find(line[at - 1]) != std::string_view::npos;
        if (!begins)
            continue;
        std::string_view const rest = line.substr(at + label.size());
        std::string_view const value =
            rest.substr(std::min(rest.find_first_not_of(blanks_and_tabs), rest.size()));
        return value.substr(0, std::min(value.find_first_of(blanks_and_tabs), value.size()));
    }
    return {};
}

class TopicLines {
public:
    TopicLines(Described& described, std::string const& file) : described_(described), file_(file)
    {
    }

    void read(std::string_view line)
    {
        ++number_;
        std::optional<std::string_view> const name = after_label(line, "Topic:");
        if (!name || name->empty())
            return;  // A prompt, a warning, an empty line.
        DescribedTopic& topic = described_.topics[std::string{*name}];
        if (after_label(line, "Partition:"))
            read_partition(line, topic);
        else
            read_topic(line, topic);
    }

private:
    std::int32_t count(std::string_view line, std::string_view label) const
    {
        std::string_view const text = after_label(line, label).value_or("");
        std::optional<std::int64_t> const number = kafka::to_number(text);
        constexpr std::int64_t most = 1'000'000;
        if (!number || *number < 0 || *number > most)
            refuse_line(file_, number_,
                        fmt::format("expected a number after \"{}\", but found \"{}\"", label,
                                    sim::one_line(std::string{text})),
                        "use the unmodified output of kafka-topics --describe");
        return static_cast<std::int32_t>(*number);
    }

    void read_topic(std::string_view line, DescribedTopic& topic) const
    {
        topic.partitions = count(line, "PartitionCount:");
        topic.replication_factor = count(line, "ReplicationFactor:");
        std::size_t const configs = line.find("Configs:");
        if (configs == std::string_view::npos)
            return;
        std::string_view const rest = line.substr(configs + std::string_view{"Configs:"}.size());
        topic.config = configs_in(trimmed(rest.substr(0, rest.find("MarkedForDeletion:"))));
    }

    void read_partition(std::string_view line, DescribedTopic& topic) const
    {
        std::vector<std::int32_t>& replicas = topic.replicas[count(line, "Partition:")];
        for (std::string_view const id :
             kafka::split(after_label(line, "Replicas:").value_or(""), ',')) {
            std::optional<std::int64_t> const broker = kafka::to_number(id);
            constexpr std::int64_t last_id = 2'147'483'647;
            if (!broker || *broker < 0 || *broker > last_id)
                refuse_line(file_, number_,
                            fmt::format("invalid broker ID \"{}\"", sim::one_line(std::string{id})),
                            "expected a list such as Replicas: 1,2,3");
            replicas.push_back(static_cast<std::int32_t>(*broker));
        }
    }

    Described& described_;
    std::string const& file_;
    std::size_t number_{0};
};

// ---- kafka-configs --describe

// What stands behind "Dynamic configs for " or one of its older forms.
std::optional<std::string_view> config_title(std::string_view line)
{
    for (std::string_view const title : {"onfigs for ", "onfig for "})
        if (std::size_t const at = line.find(title); at != std::string_view::npos)
            return line.substr(at + title.size());
    return {};
}

class ConfigLines {
public:
    explicit ConfigLines(Described& described) : described_(described) {}

    void read(std::string_view line)
    {
        if (std::optional<std::string_view> const title = config_title(line))
            begin(*title);
        else if (config_ != nullptr)
            read_entry(line);
    }

private:
    // "topic orders are:", "brokers in the cluster are:", "topic 'orders' are a=b,c=d".
    void begin(std::string_view rest)
    {
        constexpr std::string_view verb = " are";
        config_ = nullptr;
        std::size_t const are = rest.find(verb);
        std::string_view const whose = rest.substr(0, are);
        std::string_view const kind = whose.substr(0, whose.find(' '));
        std::string_view name = trimmed(whose.substr(std::min(kind.size(), whose.size())));
        if (name.size() > 1 && name.front() == '\'' && name.back() == '\'')
            name = name.substr(1, name.size() - 2);
        of_topic_ = kind.starts_with("topic");
        if (of_topic_)
            config_ = &described_.topics[std::string{name}].config;
        else if (kind.starts_with("group"))
            config_ = &described_.groups[std::string{name}];
        else if (std::optional<std::int64_t> const id = kafka::to_number(name);
                 kind.starts_with("broker") && id)
            config_ = &described_.brokers[static_cast<std::int32_t>(*id)];
        else if (kind.starts_with("broker"))
            config_ = &described_.all_brokers;
        if (config_ != nullptr && are != std::string_view::npos)
            for (auto& [key, value] : configs_in(rest.substr(are + verb.size())))
                config_->insert_or_assign(key, std::move(value));
    }

    // "  min.insync.replicas=2 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:...=2, ...}": the
    // first synonym is what counts. Defaults are not listed again, nor what a topic has from its
    // brokers.
    void read_entry(std::string_view line)
    {
        std::size_t const more = line.rfind(" sensitive=");
        std::string_view const entry = trimmed(line.substr(0, more));
        std::size_t const equals = entry.find('=');
        if (equals == std::string_view::npos)
            return;
        std::string_view const rest = more == std::string_view::npos ? "" : line.substr(more);
        constexpr std::string_view list = "synonyms={";
        std::size_t const synonyms = rest.find(list);
        std::string_view const source =
            synonyms == std::string_view::npos ? "" : rest.substr(synonyms + list.size());
        if (rest.find("sensitive=true") != std::string_view::npos ||
            source.starts_with("DEFAULT_CONFIG") ||
            (of_topic_ && source.substr(0, source.find(':')).ends_with("BROKER_CONFIG")))
            return;
        config_->insert_or_assign(std::string{entry.substr(0, equals)},
                                  std::string{entry.substr(equals + 1)});
    }

    Described& described_;
    kafka::ConfigMap* config_{nullptr};
    bool of_topic_{false};
};

// ---- server.properties

void read_properties(Described& described, std::string const& text, std::string const& file)
{
    kafka::ConfigMap config;
    for (auto const& [key, value] : read_java_properties(text, file))
        config[key] = value.substr(0, value.find_last_not_of(" \t") + 1);
    auto const is_known = [](auto const& one) { return !kafka::find_key(one.first).empty(); };
    if (std::none_of(config.begin(), config.end(), is_known))
        throw UserError{ExitCode::invalid, file, "unrecognized file format",
                        "provide a server.properties file, or the output of kafka-topics "
                        "--describe or kafka-configs --describe"};
    std::optional<std::int64_t> id;
    for (char const* const key : {"broker.id", "node.id"})
        if (auto const at = config.find(key); at != config.end())
            id = kafka::to_number(at->second);
    kafka::ConfigMap& into =
        id && *id >= 0 ? described.brokers[static_cast<std::int32_t>(*id)] : described.all_brokers;
    for (auto& [key, value] : config)
        into.insert_or_assign(key, std::move(value));
}

// ---- YAML

// The first line, from 1, with YAML structure: a list item, a block value, or a key without a
// value above a more deeply indented key. Flat `key: value` lines are valid properties.
std::optional<std::size_t> first_yaml_line(std::vector<std::string_view> const& lines)
{
    constexpr std::size_t none = std::string_view::npos;
    std::size_t parent_indent = none;  // Of the previous line, if it may open a block.
    bool continued = false;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        std::string_view const line = trimmed(lines[i].substr(0, lines[i].find(" #")));
        if (line.starts_with('#') || line.starts_with('!') ||
            std::exchange(continued, line.ends_with('\\')) || line.empty())
            continue;
        std::size_t const indent = lines[i].find_first_not_of(blanks_and_tabs);
        std::string_view const word = line.substr(0, line.find_first_of(blanks_and_tabs));
        std::string_view const value = trimmed(line.substr(word.size()));
        bool const is_key = word.ends_with(':') && word.find_first_of("=\"") == none;
        bool const opens_block = value == "|" || value == "|-" || value == "|+" || value == ">" ||
                                 value == ">-" || value.starts_with('{');
        if (word == "-" || (is_key && (opens_block || word == "apiVersion:" ||
                                       (parent_indent != none && indent > parent_indent))))
            return i + 1;
        parent_indent = is_key && (value.empty() || value.starts_with('&')) ? indent : none;
    }
    return {};
}

[[noreturn]] void refuse_yaml(std::string const& place)
{
    throw UserError{ExitCode::invalid, place,
                    "`new` cannot read YAML (such as Strimzi, Spring, Helm or Compose files)",
                    "provide a server.properties file, or the output of kafka-topics --describe or "
                    "kafka-configs --describe"};
}

}  // namespace

void read_described(Described& described, std::string_view bytes, std::string const& file)
{
    std::string const text = plain_text(bytes);
    if (text.find_first_not_of(" \t\n") == std::string::npos)
        throw UserError{ExitCode::invalid, file, "the file is empty",
                        "provide the output of kafka-topics --describe"};
    std::vector<std::string_view> const lines = kafka::split(text, '\n');
    if (std::string const name = kafka::lower(file);
        name.ends_with(".yaml") || name.ends_with(".yml"))
        refuse_yaml(file);
    auto const any = [&](auto const& is_such) {
        return std::any_of(lines.begin(), lines.end(), [&](std::string_view line) {
            return !trimmed(line).starts_with('#') && is_such(line);
        });
    };
    // Text that was pasted along with a tool's output may look like YAML.
    bool const is_tool_output = any([](std::string_view line) {
        return config_title(line).value_or("").find(" are") != std::string_view::npos ||
               (after_label(line, "Topic:") && line.find("Partition") != std::string_view::npos);
    });
    if (auto const line = is_tool_output ? std::nullopt : first_yaml_line(lines))
        refuse_yaml(fmt::format("{}:{}", file == "-" ? "<stdin>" : file, *line));
    if (any([](std::string_view line) { return config_title(line).has_value(); })) {
        ConfigLines reader(described);
        for (std::string_view const line : lines)
            reader.read(line);
    } else if (any([](std::string_view line) { return after_label(line, "Topic:").has_value(); })) {
        TopicLines reader(described, file);
        for (std::string_view const line : lines)
            reader.read(line);
    } else {
        read_properties(described, text, file);
    }
}

}  // namespace odradek::cli
