#include "sim/disk/path_index.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include <doctest/doctest.h>

#include "sim/random/words.h"

namespace odradek::tests::path_index_test {

using sim::FileId;

namespace {

std::string path(std::uint64_t number)
{
    return "orders-" + std::to_string(number) + "/00000000000000000000.log";
}

// Applies each operation to both an index and a reference map.
struct Both {
    sim::FileTable files;
    sim::PathIndex index;
    std::map<std::string, FileId> plain;

    void put(std::string const& where)
    {
        FileId const file{static_cast<std::uint32_t>(files.size())};
        files.add(where);
        index.put(file, files);
        plain[where] = file;
    }
    void erase(std::string const& where)
    {
        index.erase(where, files);
        plain.erase(where);
    }
    bool agree(std::string const& where) const
    {
        auto const known = plain.find(where);
        return index.find(where, files) ==
               (known == plain.end() ? std::nullopt : std::optional(known->second));
    }
};

}  // namespace

TEST_CASE("a path leads to the file that was put there last, whichever others came and went")
{
    for (std::uint64_t const paths : {3u, 17u, 40u, 600u}) {
        CAPTURE(paths);
        sim::Words words(paths);
        Both both;
        std::uint64_t wrong = 0;
        for (int step = 0; step < 5000; ++step) {
            std::string const where = path(words.below(paths));
            if (words.below(4) == 0)
                both.erase(where);
            else
                both.put(where);
            for (int look = 0; look < 4; ++look)
                wrong += both.agree(path(words.below(paths))) ? 0 : 1;
        }
        CHECK(wrong == 0);
    }
}

// This many paths include hash collisions.
TEST_CASE("each of very many paths leads to its own file")
{
    constexpr std::uint32_t count = 250'000;
    sim::FileTable files;
    sim::PathIndex index;
    sim::Words words(1);
    for (std::uint32_t file = 0; file < count; ++file) {
        files.add(std::to_string(words.next()));
        index.put(FileId{file}, files);
    }
    std::uint32_t wrong = 0;
    for (std::uint32_t file = 0; file < count; ++file)
        wrong += index.find(files.path(FileId{file}), files) == FileId{file} ? 0 : 1;
    CHECK(wrong == 0);
}

}  // namespace odradek::tests::path_index_test
