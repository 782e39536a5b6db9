#include "tools/programs/starter/skipped_writes.h"

#include <algorithm>

#include "model/serving/application/flows/id_trail.h"
#include "tools/import/input/pattern.h"
#include "tools/programs/starter/example_input.h"

namespace odradek::cli {

namespace {

// Our choice: a tenth of the probe's inputs. It allows for a write that is retried or has steps.
constexpr std::size_t few_writes = probe_input_count / 10;

bool has_example_value(std::string_view bytes, std::string const& value)
{
    return kafka::serving::IdSearch(value).occurs_in(bytes);
}

// The inputs whose own values are in the bytes. One request can be a batch for all.
std::size_t mentioned_inputs(FlowInput const& input, ValuesByField const& values,
                             std::string_view bytes)
{
    return static_cast<std::size_t>(std::ranges::count_if(input.items, [&](ItemFields const& item) {
        return std::ranges::any_of(item, [&](auto const& field) {
            return values.at(field.first).size() == input.items.size() &&
                   has_example_value(bytes, field.second);
        });
    }));
}

// An ID of letters gives each request another path or form. Such requests share this key.
std::pair<std::string, std::string> write_family(ProbedWriteKey const& key)
{
    auto const& [program, name, form] = key;
    return {program, name.substr(0, name.find('/'))};
}

}  // namespace

bool WriteSurvey::improves_on(WriteSurvey const& before) const
{
    return std::ranges::includes(regular, before.regular) &&
           std::ranges::any_of(before.skipped,
                               [&](auto const& write) { return regular.contains(write.first); });
}

WriteSurvey survey_writes(Probe const& probe, FlowInput const& input, DraftJson const& example)
{
    using namespace sim::literals;
    // The time that the probe needs for half of its inputs, in whole seconds.
    constexpr sim::Duration first_half = 1_s * (std::int64_t{probe_input_count} / 2 / probe_rate);
    // Our choice: more rare forms of one family are requests with IDs, not separate writes.
    constexpr std::size_t max_rare_forms = 5;
    WriteSurvey survey;
    if (input.items.size() < probe_input_count / 2)
        return survey;
    std::map<std::pair<std::string, std::string>, std::size_t> rare_forms;
    for (auto const& [key, write] : probe.writes)
        rare_forms[write_family(key)] += write.count <= few_writes ? 1 : 0;
    ValuesByField const values = values_by_field(input.items);
    auto const constants = constant_fields(example);
    for (auto const& [key, write] : probe.writes) {
        if (rare_forms[write_family(key)] > max_rare_forms)
            continue;
        std::string const& bytes = write.bytes;
        std::size_t const inputs = mentioned_inputs(input, values, bytes);
        bool const ends_early = write.last < first_half;
        // Delayed work differs from a timer's by the example's values.
        bool const is_for_one_input =
            write.count <= few_writes && inputs <= 1 &&
            (inputs == 1 || std::ranges::any_of(constants, [&](auto const& field) {
                 return has_example_value(bytes, field.second);
             }));
        if (2 * (ends_early ? inputs : std::max(inputs, write.count)) > input.items.size())
            survey.regular.insert(key);
        else if (ends_early || is_for_one_input)
            survey.skipped.emplace(key, bytes);
    }
    return survey;
}

std::vector<std::pair<std::string, std::string>> deciding_fields(WriteSurvey const& survey,
                                                                 DraftJson const& example)
{
    static importer::Pattern const fixed(R"(true|false|null|\d{4}-\d\d-\d\d(?:T.*|\x20.*)?)");
    static importer::Pattern const uuid("[[:xdigit:]-]{32,36}");
    static importer::Pattern const id_name(".*(?:id|key|name|number|code|ref|sku|email|url)");
    // The weights are our choice, and only order the trials: a UUID is the strongest single sign of
    // an ID, but the other two signs together outweigh it.
    constexpr int uuid_weight = 3;
    constexpr int written_weight = 2;
    constexpr int name_weight = 2;
    auto fields = constant_fields(example);
    std::erase_if(fields, [](auto const& field) { return fixed.matches(field.second); });
    std::ranges::stable_sort(fields, std::greater{}, [&](auto const& field) {
        bool const is_written = std::ranges::any_of(survey.skipped, [&](auto const& write) {
            return has_example_value(write.second, field.second);
        });
        return (uuid.matches(field.second) ? uuid_weight : 0) + (is_written ? written_weight : 0) +
               (id_name.matches(plain_field_name(field.first)) ? name_weight : 0);
    });
    return fields;
}

}  // namespace odradek::cli
