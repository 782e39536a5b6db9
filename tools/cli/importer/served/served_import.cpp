#include "tools/cli/importer/served/served_import.h"

#include <algorithm>

#include "model/base/config/values.h"
#include "tools/cli/importer/application/container_files.h"
#include "tools/cli/importer/clients/client_reader.h"
#include "tools/cli/importer/input/formats.h"
#include "tools/cli/importer/input/input_error.h"
#include "tools/cli/importer/input/properties.h"
#include "tools/cli/importer/input/read_inputs.h"
#include "tools/cli/importer/output/import_report.h"
#include "tools/cli/importer/output/scenario.h"
#include "tools/cli/importer/served/redpanda.h"
#include "tools/cli/importer/served/reported_properties.h"
#include "tools/cli/importer/served/security.h"
#include "tools/cli/importer/text/properties_reader.h"
#include "tools/cli/importer/yaml/compose/compose_project.h"
#include "tools/cli/importer/yaml/compose/compose_reader.h"
#include "tools/cli/importer/yaml/compose/compose_server.h"
#include "tools/cli/importer/yaml/compose/properties_source.h"
#include "tools/cli/importer/yaml/deployment.h"
#include "tools/cli/importer/yaml/topic_script.h"

namespace odradek::importer {

namespace {

std::int64_t defined_node_id(Settings const& settings)
{
    std::string const id = last_value_of(settings, "node.id");
    return kafka::to_number(id.empty() ? last_value_of(settings, "broker.id") : id).value_or(0);
}

Element port_list(std::string key, std::vector<std::int32_t> const& ports)
{
    Element list = Element::array(std::move(key));
    for (std::int32_t const port : ports)
        list.add(Element::number("", port));
    return list;
}

Element listener_workloads(ServedListeners const& listeners, ServedSecurity const& security)
{
    Element workloads = Element::object("workloads");
    for (auto const& [kafka_name, listener] : listeners) {
        std::string const name = workload_of_listener(kafka_name);
        Element& workload = workloads.add(Element::object(
            name, {Element::text("type", "external"),
                   Element::text("protocol", std::string{name_of(*listener.protocol)}),
                   Element::text("host", listener.host), port_list("ports", listener.ports)}));
        workload.add_unless_empty(port_list("advertisedPorts", listener.advertised_ports));
        security.add_listener_fields(workload);
    }
    return workloads;
}

class ServedClusterImport {
public:
    ServedClusterImport(std::vector<std::string> const& files, Environment const& variables)
        : shell_(variables), first_file_(files.front())
    {
        if (has_yaml_file_name(first_file_)) {
            read_compose_files(files);
            return;
        }
        ReadOptions options;
        options.variables.insert(variables.begin(), variables.end());
        facts_ = read_inputs(files, options);
        std::erase_if(facts_.notes, [](Note const& note) { return note.origin.file == "--var"; });
    }

    ServedImport finish()
    {
        std::vector<BrokerSource> const brokers = broker_sources();
        if (brokers.empty())
            refuse({first_file_}, "this file defines no broker",
                   "pass a scenario, a Compose file, or the server.properties of each broker");
        ClusterOptions options;
        if (take_authorizer() && !brokers.front().setting("zookeeper.connect").empty())
            replace_zookeeper(options);
        ClusterPlan plan = plan_cluster(facts_, options, ledger_);
        std::erase_if(plan.topics, [&](PlannedTopic const& topic) {
            return std::ranges::count(facts_.topics, topic.name, &TopicFacts::name) == 0;
        });
        ServedListeners const listeners = served_listeners(brokers, plan.brokers.size(), ledger_);
        ServedSecurity security = served_security(brokers, listeners, scripts_, ledger_);
        Element scenario = make_cluster_scenario(plan);
        add_reported_properties(scenario, brokers, plan.target.kafka);
        scenario.add_unless_empty(listener_workloads(listeners, security));
        scenario.add_unless_empty(std::move(registry_));
        scenario.add_unless_empty(std::move(security.section));
        return {render_document(scenario), difference_messages(ledger_), security.key_stores,
                [scenario](std::string const& pointer) {
                    Origin const origin = origin_at(scenario, pointer);
                    return origin.file.empty() ? "" : place_of(origin);
                }};
    }

private:
    // Like Compose, and unlike `odradek new`, this follows the references to other files.
    void read_compose_files(std::vector<std::string> const& files)
    {
        ReadOptions& options = compose_.emplace(files, shell_, facts_).options;
        for (auto const& [name, value] : compose_->main.variables)
            options.variables[name] = value;  // Includes the secrets.
        Facts unused;
        FieldReader const read{unused, VariableSyntax::compose, lookup_in(options.variables)};
        project_ = load_compose_project(compose_->documents, options, read);
        for (YamlNode const& service : project_["services"].entries()) {
            for (char const* const field : {"entrypoint", "command"})
                scripts_ += command_text(service[field], read) + "\n";
            if (runs_kafka_server(service, read) ||
                runs_server_from_mounted_file(service, project_["services"], read))
                add_container(service, read);
            else if (contains_one_of(read.peek(service["image"]).text, {"schema-registry"}))
                add_registry(service, first_published_port(ComposeService(service, *compose_)));
        }
        if (!containers_.empty() || !add_redpanda_servers(read))
            read_compose(compose_->documents, options, facts_);
    }

    bool add_redpanda_servers(FieldReader const& read)
    {
        for (YamlNode const& service : project_["services"].entries()) {
            if (!has_redpanda_image(service, read))
                continue;
            auto const container = std::make_shared<ComposeService const>(service, *compose_);
            auto const server = read_redpanda(*container, read, facts_.nodes.size());
            ledger_.difference(service.origin, service.key,
                               server
                                   ? "a Kafka broker with plaintext listeners replaces Redpanda, "
                                     "whose other settings and HTTP APIs are not served"
                                   : "its rpk commands are not run");
            if (!server)
                continue;
            containers_[service.origin].container = container;
            facts_.nodes.push_back(server->node);
            if (server->registry_port)
                add_registry(service, server->registry_port);
        }
        return !facts_.nodes.empty();
    }

    void add_container(YamlNode const& service, FieldReader const& read)
    {
        BrokerSource& source = containers_[service.origin];
        source.container = std::make_shared<ComposeService const>(service, *compose_);
        source.family = identify_image(read.peek(service["image"]).text).family;
        source.variables = source.container->file_variables;
        for (YamlNode const& variable : service["environment"].children)
            source.variables[variable.key] = read.peek(variable).text;
        for (std::string const& file : source.container->env_files) {
            Settings& settings = compose_->options.env_files[file] =
                parse_env_file(load_input(file).text, {file, 1}, BareNames::keep);
            std::erase_if(settings, [](auto& one) { return one.reason == inherited_variable; });
        }
        std::string const mounted = mounted_server_file(service, read);
        std::string const file = compose_->host_path(service, mounted);
        std::vector<SpringDocument> unused;
        if (!mounted.empty() && is_present(file) && mounted_files_.insert(file).second)
            read_properties_text({Origin{file, 1}, load_input(file).text}, compose_->options,
                                 facts_, unused);
    }

    static std::optional<std::int32_t> first_published_port(ComposeService const& service)
    {
        auto const ports = service.ports();
        return ports.empty() ? std::nullopt : std::optional<std::int32_t>{ports.begin()->first};
    }

    void add_registry(YamlNode const& service, std::optional<std::int32_t> port)
    {
        if (!registry_.children.empty() || !port)
            return ledger_.difference(service.origin, service.key,
                                      "not served: only one registry with a published port is");
        Element& registry = registry_.add(
            Element::object("schema-registry", {Element::text("type", "schema-registry"),
                                                Element::number("port", *port)}));
        registry.origin = service.origin;
    }

    std::vector<BrokerSource> broker_sources() const
    {
        std::vector<BrokerSource> brokers;
        for (NodeFacts const& node : facts_.nodes) {
            if (last_value_of(node.settings, "process.roles") == "controller")
                continue;
            auto const found = containers_.find(node.origin);
            BrokerSource& broker = brokers.emplace_back(
                found != containers_.end() ? found->second : BrokerSource{{}, {}, nullptr, shell_});
            broker.origin = node.origin;
            broker.settings = node.settings;
        }
        std::ranges::stable_sort(
            brokers, {}, [](BrokerSource const& one) { return defined_node_id(one.settings); });
        return brokers;
    }

    // The `security` section has it instead of the brokers' configuration.
    bool take_authorizer()
    {
        bool found = false;
        for (NodeFacts& node : facts_.nodes) {
            found = found || !last_value_of(node.settings, authorizer_key).empty();
            std::erase_if(node.settings,
                          [](Setting const& one) { return one.key == authorizer_key; });
        }
        return found;
    }

    void replace_zookeeper(ClusterOptions& options)
    {
        ledger_.difference(facts_.nodes.front().origin, authorizer_key,
                           "ACLs are served only with KRaft, so a controller replaces ZooKeeper");
        for (NodeFacts& node : facts_.nodes) {
            std::erase_if(node.settings,
                          [](Setting const& one) { return one.key.starts_with("zookeeper."); });
            node.settings.push_back({{"broker", node.origin}, "process.roles"});
        }
        facts_.zookeeper_counts.clear();
        facts_.zookeeper_settings.clear();
        options.controllers = 1;
    }

    Environment const& shell_;
    std::string first_file_;
    Facts facts_;
    Ledger ledger_;
    std::optional<ComposeFiles> compose_;
    YamlNode project_;
    std::map<Origin, BrokerSource> containers_;
    std::set<std::string> mounted_files_;
    std::string scripts_;
    Element registry_{Element::object("services")};
};

}  // namespace

bool is_cluster_definition(std::string const& file)
{
    return file.ends_with(".yaml") || file.ends_with(".yml") || file.ends_with(".properties");
}

ServedImport import_served_cluster(std::vector<std::string> const& files,
                                   std::map<std::string, std::string> const& variables)
{
    return ServedClusterImport(files, variables).finish();
}

}  // namespace odradek::importer
