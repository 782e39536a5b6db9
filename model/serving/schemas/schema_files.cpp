#include "model/serving/schemas/schema_files.h"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "model/base/text/utf8.h"

namespace odradek::kafka::serving {

namespace {

// With its final slash, or empty.
std::string directory_of_file(std::string const& path)
{
    return path.substr(0, path.rfind('/') + 1);
}

// Follows imports and $ref, depth first.
class SchemaSourceReader {
public:
    SchemaSourceReader(SchemaSpec const& spec, ScenarioFiles& files) : spec_(spec), files_(files) {}

    std::size_t add(std::string const& name, std::string const& path)
    {
        if (auto const known = indexes_.find(name); known != indexes_.end()) {
            if (sources_[known->second].file.text != files_.read(path))
                throw FormatError(fmt::format("two different files are referred to as {}", name));
            return known->second;
        }
        if (std::ranges::count(open_, name) != 0)
            throw FormatError(
                fmt::format("{} and {} refer to each other; merge them", open_.back(), name));
        if (open_.size() + sources_.size() >= max_schema_files)
            throw FormatLimitError(
                fmt::format("a schema can consist of at most {} files", max_schema_files));
        SchemaSource source{{name, files_.read(path)}, {}};
        open_.push_back(name);
        for (std::string const& other : referenced_files(*spec_.format, source.file))
            if (spec_.format == SchemaFormat::json)
                source.references.push_back(add(other, referenced_path(path, other)));
            else if (!is_built_in_protobuf_file(other))
                source.references.push_back(add(other, imported_path(name, other)));
        open_.pop_back();
        sources_.push_back(std::move(source));
        return indexes_[name] = sources_.size() - 1;
    }

    std::vector<SchemaSource> take() { return std::move(sources_); }

private:
    // A URL is never fetched. It stands for a file beside the one that refers to it.
    static std::string referenced_path(std::string const& from, std::string const& name)
    {
        bool const is_url = name.find("://") != std::string::npos;
        return directory_of_file(from) + name.substr(is_url ? name.rfind('/') + 1 : 0);
    }

    std::string imported_path(std::string const& from, std::string const& name) const
    {
        for (std::string const& directory : spec_.import_paths)
            if (std::string path = fmt::format("{}/{}", directory, name); files_.find(path))
                return path;
        if (std::string path = directory_of_file(spec_.file) + name; files_.find(path))
            return path;
        throw FormatError(fmt::format("{} imports {}, which was not found; add its root directory "
                                      "to \"importPaths\"",
                                      from, name));
    }

    SchemaSpec const& spec_;
    ScenarioFiles& files_;
    std::vector<SchemaSource> sources_;
    std::map<std::string, std::size_t> indexes_;
    std::vector<std::string> open_;
};

}  // namespace

ScenarioFiles::ScenarioFiles(ReadOptions const& options, std::string const& scenario_file,
                             FileContents& contents)
    : options_(options),
      directory_(directory_of_file(scenario_file)),
      contents_(contents),
      is_saved_(!contents.empty() || options.of_saved_run || !options.read_file)
{
}

std::string const* ScenarioFiles::find(std::string const& path)
{
    if (auto const known = contents_.find(path); known != contents_.end())
        return &known->second;
    std::optional<std::string> text =
        is_saved_ ? std::nullopt
                  : options_.read_file(path.starts_with('/') ? path : directory_ + path);
    if (!text)
        return nullptr;
    *text = decode_text(*text);
    if (utf8_until(*text) != text->size() || text->find('\0') != std::string::npos)
        throw FormatError(fmt::format("{} is not UTF-8 text; save it in that encoding", path));
    return &contents_.emplace(path, std::move(*text)).first->second;
}

std::string const& ScenarioFiles::read(std::string const& path)
{
    if (std::string const* const text = find(path))
        return *text;
    throw FormatError(is_saved_
                          ? fmt::format("\"contents\" has no file {}", path)
                          : fmt::format("cannot read {}; the path is relative to the scenario",
                                        path.starts_with('/') ? path : directory_ + path));
}

std::vector<SchemaSource> read_schema_sources(SchemaSpec const& spec, ScenarioFiles& files)
{
    if (spec.format != SchemaFormat::avro) {
        SchemaSourceReader reader(spec, files);
        reader.add(spec.file, spec.file);
        return reader.take();
    }
    std::vector<std::string> paths = spec.references;
    paths.push_back(spec.file);
    std::vector<SchemaSource> sources;
    for (std::string const& path : paths) {
        SchemaSource source{{path, files.read(path)}, {}};
        while (source.references.size() < sources.size())
            source.references.push_back(source.references.size());
        sources.push_back(std::move(source));
    }
    return sources;
}

}  // namespace odradek::kafka::serving
