#include "model/scenario/input/leave_out.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "model/scenario/chaos_profiles.h"
#include "model/scenario/decoder.h"

namespace odradek::kafka {

namespace {

constexpr int max_omitted_fields = 1000;

// Decodes the tree, and returns the first error in `file`.
std::optional<Diagnostic> first_error(Node const& root, std::string_view file,
                                      ReadOptions const& options, Diagnostics diagnostics)
{
    Node whole = root;
    put_profile(whole, diagnostics);
    assign_pointers(whole, "");
    Decoder{diagnostics, whole, options}.decode();
    for (Diagnostic& diagnostic : diagnostics.sorted())
        if (diagnostic.severity == Severity::error && diagnostic.file == file)
            return std::move(diagnostic);
    return std::nullopt;
}

// Removes the value at `pointer`, or its nearest existing ancestor, and returns its source
// position. Returns nothing if that value is the root.
std::optional<Place> remove_value(Node& root, std::string pointer)
{
    while (!pointer.empty() && value_at(root, pointer) == nullptr)
        pointer.erase(pointer.rfind('/'));
    if (pointer.empty())
        return std::nullopt;
    Node const* const value = value_at(root, pointer);
    Place const place = value->place;
    // The cast is safe: `root` is mutable, and only value_at() adds the const.
    auto& owner = const_cast<Node&>(*value_at(root, pointer.substr(0, pointer.rfind('/'))));
    std::erase_if(owner.members, [&](Member const& member) { return &member.value == value; });
    std::erase_if(owner.items, [&](Node const& item) { return &item == value; });
    return place;
}

}  // namespace

void leave_out_unknown(Node& root, std::string_view file, ReadOptions const& options,
                       Diagnostics& diagnostics)
{
    Node rest = root;
    Diagnostics reported = diagnostics;
    for (int i = 0; i < max_omitted_fields; ++i) {
        std::optional<Diagnostic> const error = first_error(rest, file, options, diagnostics);
        if (!error) {
            root = std::move(rest);
            diagnostics = std::move(reported);
            return;
        }
        std::optional<Place> const place = remove_value(rest, error->pointer);
        if (!place)
            return;
        reported.add_left_out(*place, *error);
    }
}

}  // namespace odradek::kafka
