#include "tools/cli/importer/application/container_files.h"

#include <algorithm>
#include <map>

#include <fnmatch.h>
#include <glob.h>

namespace odradek::importer {

namespace {

using FilePath = std::filesystem::path;

// The source paths from which the copy could have produced `wanted`. A copy puts a file at or in
// its target, and the content of a folder into it.
std::vector<FilePath> copy_sources(ImageCopy const& copy, FilePath const& wanted)
{
    bool const copies_folder = !copy.stage && is_folder(copy.source);
    FilePath const rest = wanted.lexically_relative(copy.target);
    if (rest.empty() || *rest.begin() == "..")
        return {};
    std::vector<FilePath> sources;
    if (!copies_folder && rest != "." &&
        ::fnmatch(copy.source.filename().c_str(), rest.c_str(), 0) == 0)
        sources.push_back(copy.source.parent_path() / rest);
    if (rest == "." || !copy.source.has_extension() || copies_folder)
        sources.push_back(normal_path(copy.source / rest));
    return sources;
}

bool names_file(ImageCopy const& copy, FilePath const& wanted)
{
    return copy.target == wanted || copy.source.filename() == wanted.filename();
}

class HostFileSearch {
public:
    explicit HostFileSearch(ContainerFiles const& files) : files_(files) {}

    // The host files that could be at `wanted` in the stage, from the latest copy to the earliest.
    std::vector<HostFile> candidates(std::size_t stage, FilePath const& wanted)
    {
        std::vector<HostFile> found;
        auto const& copies = files_.stages[stage].copies;
        for (auto copy = copies.rbegin(); copy != copies.rend() && --steps_left_ > 0; ++copy) {
            if (copy->stage) {
                add_from_stage(*copy, *copy->stage, wanted, found);
                continue;
            }
            for (FilePath const& source : copy_sources(
                     {{}, normal_path(files_.context / copy->source), copy->target}, wanted))
                found.push_back({source, {}, names_file(*copy, wanted)});
        }
        return found;
    }

private:
    void add_from_stage(ImageCopy const& copy, std::size_t stage, FilePath const& wanted,
                        std::vector<HostFile>& found)
    {
        for (FilePath const& source : copy_sources(copy, wanted)) {
            std::vector<HostFile> earlier = candidates(stage, normal_path("/" / source));
            if (earlier.empty())
                for (char const* const folder : {"bin", "."})
                    earlier.push_back(
                        {normal_path(files_.context / folder /
                                     source.lexically_relative(copy.source.parent_path())),
                         "/" / copy.source});
            for (HostFile const& file : earlier)
                found.push_back({file.path, file.built_at, names_file(copy, wanted)});
        }
    }

    ContainerFiles const& files_;
    int steps_left_{2000};  // Stages that copy from each other multiply the candidates.
};

}  // namespace

std::optional<HostFile> ContainerFiles::find(FilePath const& path) const
{
    auto const wanted = normal_path(image().directory / path);
    std::vector<HostFile> found;
    std::vector<ImageCopy> innermost_first = mounts;
    std::ranges::sort(innermost_first, std::greater{}, &ImageCopy::target);
    for (ImageCopy const& mount : innermost_first)
        if (auto const sources = copy_sources(mount, wanted); !sources.empty())
            found.push_back({sources.back()});
    std::ranges::copy(HostFileSearch(*this).candidates(stages.size() - 1, wanted),
                      std::back_inserter(found));
    for (HostFile const& file : found)
        for (auto const& match : matching_files(file.path))
            if (!match.string().ends_with("-plain.jar"))  // Gradle's jar without dependencies.
                return HostFile{normal_path(match), file.built_at};
    auto const best = std::ranges::max_element(found, {}, &HostFile::is_named);
    return best == found.end() ? std::nullopt : std::optional{*best};
}

std::vector<std::string> ContainerFiles::list(FilePath const& folder) const
{
    std::map<FilePath, FilePath> by_name;
    auto const add = [&](FilePath const& pattern, FilePath const& target) {
        for (FilePath const& source : matching_files(pattern))
            if (target.parent_path() == folder)
                by_name[target.filename()] = source;
            else if (target == folder)
                for (FilePath const& file :
                     is_folder(source) ? matching_files(source / "*") : std::vector{source})
                    by_name[file.filename()] = file;
    };
    for (ImageCopy const& copy : image().copies)
        if (!copy.stage)
            add(context / copy.source, copy.target);
    for (ImageCopy const& mount : mounts)
        add(mount.source, mount.target);
    std::vector<std::string> files;
    for (auto const& [name, file] : by_name)
        if (!is_folder(file))
            files.push_back(normal_path(file));
    return files;
}

bool is_present(FilePath const& path)
{
    std::error_code ignored;
    return exists(path, ignored);
}

bool is_folder(FilePath const& path)
{
    std::error_code ignored;
    return is_directory(path, ignored);
}

std::vector<FilePath> matching_files(FilePath const& pattern)
{
    if (is_present(pattern))
        return {pattern};
    glob_t found{};
    std::vector<FilePath> files;
    if (::glob(pattern.c_str(), 0, nullptr, &found) == 0)
        files.assign(found.gl_pathv, found.gl_pathv + found.gl_pathc);
    ::globfree(&found);
    return files;
}

}  // namespace odradek::importer
