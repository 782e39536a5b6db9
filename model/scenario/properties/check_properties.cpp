#include "model/scenario/properties/check_properties.h"

#include <set>
#include <string>

#include <fmt/format.h>

#include "model/scenario/decoder.h"
#include "model/scenario/shapes.h"

namespace odradek::kafka {

void check_properties(Decoder& decoder)
{
    Node const* const entries = value_at(decoder.root(), "/expect/never");
    if (entries == nullptr)
        return;
    std::set<std::string> names;
    for (Node const& entry : entries->items) {
        Member const* const name = entry.member("name");
        if (name == nullptr || name->value.kind != Node::Kind::string)
            continue;
        std::string const& text = name->value.text;
        if (text.empty())
            decoder.error(name->value, "the name of a property must not be empty",
                          "reports show a broken property under this name");
        else if (!names.insert(text).second)
            decoder.error(name->value, fmt::format("two properties have the name \"{}\"", text),
                          "rename one, or join their conditions with \"any\"");
        else if (find_word(known_violations(), text) != nullptr ||
                 find_word(known_final_states(), text) != nullptr)
            decoder.error(name->value, fmt::format("\"{}\" is the name of a built-in check", text),
                          "choose another name");
    }
}

}  // namespace odradek::kafka
