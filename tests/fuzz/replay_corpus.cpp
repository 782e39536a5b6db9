// Runs the readers over every file of a folder, which the fuzzer has kept, and over changes of each
// that are the same every time.
//
//     replay_corpus FOLDER [CHANGES]
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "sim/random/words.h"

extern "C" int LLVMFuzzerTestOneInput(std::uint8_t const* data, std::size_t size);

namespace {

class Changer {
public:
    explicit Changer(std::vector<std::string> const& inputs) : inputs_(inputs) {}

    // The first byte says which reader is meant, and stays.
    std::string change(std::string text)
    {
        for (std::size_t times = 1 + below(4); times > 0; --times) {
            std::size_t const at = 1 + below(std::max<std::size_t>(text.size(), 1));
            std::size_t const size = 1 + below(below(8) == 0 ? 200 : 8);
            std::size_t const place = std::min(at, text.size());
            switch (below(5)) {
            case 0:
                text.erase(place, size);
                break;
            case 1:
                text.insert(place, text.substr(place, size));
                break;
            case 2:
                text.insert(place, piece_of(inputs_[below(inputs_.size())], size));
                break;
            case 3:
                text.insert(place, size, "{[\"\\\n \xff\0-9"[below(11)]);
                break;
            default:
                if (place < text.size())
                    text[place] = static_cast<char>(below(256));
            }
        }
        return text;
    }

private:
    std::size_t below(std::size_t end) { return words_.next() % end; }

    std::string piece_of(std::string const& text, std::size_t size)
    {
        return text.substr(below(text.size() + 1), size);
    }

    std::vector<std::string> const& inputs_;
    odradek::sim::Words words_{1};
};

void try_one(std::string const& bytes)
{
    LLVMFuzzerTestOneInput(reinterpret_cast<std::uint8_t const*>(bytes.data()), bytes.size());
}

}  // namespace

int main(int argc, char** argv)
{
    if (argc < 2)
        return 64;
    std::vector<std::filesystem::path> paths;
    for (auto const& entry : std::filesystem::directory_iterator(argv[1]))
        paths.push_back(entry.path());
    std::sort(paths.begin(), paths.end());
    std::vector<std::string> inputs;
    for (std::filesystem::path const& path : paths) {
        std::ifstream in(path, std::ios::binary);
        inputs.emplace_back(std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>());
        try_one(inputs.back());
    }
    int const changes = argc > 2 ? std::atoi(argv[2]) : 0;
    Changer changer(inputs);
    for (std::string const& input : inputs)
        for (int i = 0; i < changes; ++i)
            try_one(changer.change(input));
    fmt::print("{} files, {} changes of each\n", inputs.size(), changes);
    return inputs.empty() ? 1 : 0;
}
