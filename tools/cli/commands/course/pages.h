// The pages of a course: those that the program carries along, or a teacher's own.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace odradek::lessons {

// Of scenarios/course/: "03-acks", and of a translation "fr/03-acks".
struct CarriedPage {
    std::string_view name;
    std::string_view text;
};
// By name. Made at build time by tools/scripts/embed_course.py.
std::vector<CarriedPage> const& carried_pages();

struct Page {
    std::string name;  // "03-acks"; also what it is called in the browser.
    std::string path;  // As messages call it.
    std::string text;
};

struct Course {
    std::string folder;  // In which scenarios are looked for first; empty: it is the program's own.
    std::vector<Page> pages;

    Page const* find(std::string_view name) const;
};

// `language`: "fr"; empty: as the environment says. A page that is not translated is there as it
// is. UserError (64) for a language that somebody asked for and no page is in.
Course built_in_course(std::string const& language);
// The Markdown pages of a folder whose names begin with a number, and `also`, a page of any name;
// UserError (74) if there are none.
Course course_in(std::string const& folder, std::string const& language,
                 std::string const& also = {});

std::string title_of(Page const& page);

// By its extension, in upper or lower case.
bool is_markdown(std::string_view path);

}  // namespace odradek::lessons
