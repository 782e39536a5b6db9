// What is wrong with a scenario, where, and what would be right. All problems are collected, none
// is thrown.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/config/check.h"

namespace odradek::kafka {

// A stretch of one source text. Lines and columns from 1, columns in characters; line 0: nowhere.
struct Place {
    int text{-1};  // Index into Diagnostics' texts.
    int line{0};
    int column{0};
    int length{1};  // In characters, for the mark under it.
    int byte{0};    // Of its line, from 0.
};

struct Diagnostic {
    Severity severity{Severity::error};
    std::string file{};
    int line{0};
    int column{0};
    int length{1};
    std::string pointer{};     // JSON Pointer; empty for the whole file or a syntax error.
    std::string message{};     // What is wrong, without the suggestion.
    std::string suggestion{};  // What would be right; may be empty.
    std::string source_line{};
    bool not_simulated{false};
    bool is_doubt{false};  // A warning that makes every run inconclusive.
    bool left_out{false};  // Another release has written it, and this one runs without it.
    int cut{0};  // Characters of a long line that `source_line` leaves out at its beginning.

    bool operator==(Diagnostic const&) const = default;
};

// "file:line:column: error: /pointer: message; suggestion", then the source line and a mark under
// the place, when there is one. Ends with a newline.
std::string render(Diagnostic const& diagnostic);
std::string render(std::vector<Diagnostic> const& diagnostics);

// The collector: owns the texts that places refer to.
class Diagnostics {
public:
    // Registers a file, or an argument such as `--set /run/duration=10s`; the result is
    // `Place::text`.
    int add_text(std::string name, std::string_view content);
    // The place of `length_bytes` bytes at `offset` of a text.
    Place place_at(int text, std::size_t offset, std::size_t length_bytes) const;

    void add(Severity severity, Place const& place, std::string pointer, std::string message,
             std::string suggestion = {}, bool not_simulated = false);
    void error(Place const& place, std::string pointer, std::string message,
               std::string suggestion = {});
    // A warning that also makes every run inconclusive; see Scenario::ignored.
    void doubt(Place const& place, std::string pointer, std::string problem, std::string remedy);
    // A doubt, made of what would have been an error.
    void add_left_out(Place const& place, Diagnostic const& error);

    bool has_errors() const;
    std::size_t size() const { return entries_.size(); }
    // Adds the doubts that have been raised since size() was `from`.
    void append_doubts(std::size_t from, std::vector<std::string>& texts) const;
    std::string const& name_of(int text) const
    {
        return texts_[static_cast<std::size_t>(text)].name;
    }
    // Everything said so far, by text, line and column; said once.
    std::vector<Diagnostic> sorted() const;

private:
    struct Text {
        std::string name;
        std::vector<std::string> lines;
        std::vector<std::size_t> line_starts;  // Byte offsets.
    };
    struct Entry {
        Place place;
        Diagnostic diagnostic;
    };
    // Where a text was asked for last. Places are mostly asked for from front to back, and a file
    // may be one long line.
    struct Mark {
        int text{-1};
        std::size_t line{0};
        std::size_t in_line{0};  // Bytes,
        std::size_t column{0};   // and characters.
    };

    std::vector<Text> texts_;
    std::vector<Entry> entries_;
    mutable Mark mark_;
};

}  // namespace odradek::kafka
