#include "tests/support/heard_clients.h"

#include <string>
#include <type_traits>
#include <utility>

#include <nlohmann/json.hpp>

#include "model/base/observations/any.h"
#include "model/cluster/process.h"
#include "sim/trace/describe.h"

namespace odradek::test {

namespace {

class JsonReportWriter {
public:
    explicit JsonReportWriter(kafka::Names const& names) : names_(names) {}

    std::vector<nlohmann::json> of(kafka::Cluster& cluster)
    {
        at_ = cluster.now();
        for (kafka::Observation const& fact : cluster.engine().observations())
            visit([&](auto const& is) { add_lines(is); }, fact);
        return std::move(lines_);
    }

private:
    template <class Fact>
    void add_lines(Fact const& is)
    {
        using kafka::Offset;
        if constexpr (std::is_same_v<Fact, kafka::RecordsSent> ||
                      std::is_same_v<Fact, kafka::RecordsAcknowledged> ||
                      std::is_same_v<Fact, kafka::RecordsFailed>) {
            for (std::int32_t i = 0; i < is.batch->record_count; ++i) {
                nlohmann::json& one = lines_.emplace_back(line(is));
                one["record"] = is.batch->record(i).number;
                if constexpr (std::is_same_v<Fact, kafka::RecordsAcknowledged>)
                    one["offset"] =
                        is.base_offset == kafka::no_offset ? -1 : is.base_offset.value + i;
            }
        } else if constexpr (requires { is.client; } &&
                             !std::is_same_v<Fact, kafka::MetadataRefreshed>) {
            lines_.push_back(line(is));
            if constexpr (requires { is.batches; })
                lines_.back()["records"] = records(is.batches, is.from, is.to);
        }
    }

    template <class Fact>
    nlohmann::json line(Fact const& is) const
    {
        nlohmann::json one{{"at", at_.ns}, {"is", describe_name(&is)}};
        describe_fields(is, [&](char const* name, auto const& field) {
            using Field = std::decay_t<decltype(field)>;
            if constexpr (std::is_same_v<Field, kafka::TopicPartition>)
                one.update(place(field));
            else if constexpr (!sim::detail::is_ref<Field> &&
                               !std::is_same_v<Field, std::vector<kafka::BatchRef>>)
                one[camel_case(name)] = value(name, field);
        });
        return one;
    }

    static std::string camel_case(std::string const& name)
    {
        std::string text;
        for (std::size_t i = 0; i < name.size(); ++i)
            text += name[i] == '_' ? static_cast<char>(name[++i] - 'a' + 'A') : name[i];
        return text;
    }

    nlohmann::json place(kafka::TopicPartition partition) const
    {
        return {{"topic", names_.topic(partition.topic)}, {"partition", partition.partition}};
    }

    template <class Field>
    nlohmann::json value(std::string const& name, Field const& field) const
    {
        if constexpr (std::is_same_v<Field, std::uint32_t>)
            return name == "client" ? nlohmann::json(names_.client(field)) : nlohmann::json(field);
        else if constexpr (std::is_same_v<Field, std::vector<kafka::TopicPartition>>) {
            nlohmann::json list = nlohmann::json::array();
            for (kafka::TopicPartition const one : field)
                list.push_back(place(one));
            return list;
        } else if constexpr (std::is_same_v<Field, std::vector<kafka::CommitOffset>>) {
            nlohmann::json list = nlohmann::json::array();
            for (kafka::CommitOffset const& one : field) {
                list.push_back(place(one.partition));
                list.back()["offset"] = one.offset.value;
            }
            return list;
        } else if constexpr (std::is_enum_v<Field> && requires { to_string(field); })
            return std::string(to_string(field));
        else if constexpr (requires { field.value; })
            return field.value;
        else if constexpr (requires { field.ns; })
            return field.ns;
        else
            return field;
    }

    nlohmann::json records(std::vector<kafka::BatchRef> const& batches, kafka::Offset from,
                           kafka::Offset to) const
    {
        nlohmann::json list = nlohmann::json::array();
        for (kafka::BatchRef const& batch : batches)
            for (std::int32_t i = 0; i < batch->record_count; ++i)
                if (kafka::Offset const offset = batch->offset(i);
                    batch->synthetic() && offset >= from && offset < to)
                    list.push_back({offset.value, names_.client(batch->record(i).client),
                                    batch->record(i).number});
        return list;
    }

    kafka::Names const& names_;
    sim::Instant at_;
    std::vector<nlohmann::json> lines_;
};

}  // namespace

std::vector<nlohmann::json> HeardClients::heard(kafka::Cluster& cluster) const
{
    return JsonReportWriter(names_).of(cluster);
}

}  // namespace odradek::test
