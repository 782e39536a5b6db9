#include "model/scenario/write.h"

#include <utility>

#include "model/scenario/reader.h"
#include "model/scenario/shapes.h"
#include "model/scenario/units.h"

namespace odradek::kafka {

Node write(FieldRow const& field, void const* object)
{
    // The accessor is shared with the decoder, so it is not const. Nothing is modified here.
    void const* const member = field.in(const_cast<void*>(object));
    auto const write_value = [&](void const* value) {
        return field.shape != nullptr ? write(*field.shape, value)
                                      : field.type->write(field, value);
    };
    if (field.holder == nullptr)
        return write_value(member);
    if (!field.holder->many) {
        void const* const value = field.holder->at(member, 0);
        return value == nullptr ? Node{} : write_value(value);
    }
    std::vector<Node> items;
    while (void const* const value = field.holder->at(member, items.size()))
        // An empty string is omitted as a field, but keeps its place in a list.
        items.push_back(field.type == &types::text ? name_node(field, value) : write_value(value));
    return array_node(std::move(items));
}

Node write(Shape const& shape, void const* object)
{
    for (Alternative const& alternative : shape.ways)
        if (void const* const active = alternative.in(object))
            return write(*alternative.shape, active);
    Node json = object_node();
    std::uint64_t const kind = shape.by_kind ? shape.kind_of(object) : ~0ULL;
    for (FieldRow const& field : shape.fields) {
        if ((field.kinds & kind) == 0 || !field.has_effect)
            continue;
        Node value = write(field, object);
        if (field.name.empty())
            for (Member& member : value.members)
                json.members.push_back(std::move(member));
        else if (value.kind != Node::Kind::null &&
                 !(field.is_quiet &&
                   to_json_text(value) == to_json_text(write(field, shape.fresh()))))
            json.members.push_back({std::string{field.name}, {}, std::move(value)});
    }
    if (shape.tidy != nullptr)
        shape.tidy(object, json);
    return json;
}

Node name_node(FieldRow const&, void const* from)
{
    return text_node(*static_cast<std::string const*>(from));
}

Node decimal_node(std::int64_t value, std::int64_t scale)
{
    Node node = number_node(0);
    node.text = scaled_text(value, scale);
    return node;
}

Node config_node(ConfigMap const& config)
{
    Node json = object_node();
    for (auto const& [key, value] : config)
        member_named(json, key) = text_node(value);
    return json;
}

std::string resolved_json(Scenario const& scenario)
{
    return laid_out(write(scenario_shape, &scenario));
}

}  // namespace odradek::kafka
