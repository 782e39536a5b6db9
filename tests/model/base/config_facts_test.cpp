// Compares the key and feature tables with each Kafka release. Facts.java extracts the data in
// tests/facts/ from the release's jars.
#include <doctest/doctest.h>

#include <algorithm>
#include <fstream>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "model/base/config/values.h"
#include "model/base/versions/metadata_version.h"
#include "model/kafka/metadata/supported_features.h"

namespace odradek::kafka {

namespace {

using Lines = std::set<std::string>;

// Each file lists the changes since the previous version. A leading '-' removes a line.
Lines facts_of(KafkaVersion version, std::string_view kind)
{
    Lines facts;
    for (KafkaVersion const each : simulated_versions()) {
        if (each > version)
            break;
        std::ifstream file{"tests/facts/" + to_string(each) + ".tsv"};
        REQUIRE_MESSAGE(file, "no facts of Kafka ", to_string(each));
        for (std::string line; std::getline(file, line);) {
            if (line.starts_with("-"))
                facts.erase(line.substr(1));
            else
                facts.insert(line);
        }
    }
    std::erase_if(facts, [&](std::string const& line) { return !line.starts_with(kind); });
    return facts;
}

// "min..max" or "{a,b}". Case-insensitive values are in lower case.
std::string valid_text(ConfigKey const& key, KafkaVersion version)
{
    std::vector<std::string_view> values = key.values_in(version);
    if (values.empty()) {
        RangeSince const range = key.range_in(version);
        std::string const text = std::string{range.min} + ".." + std::string{range.max};
        return text == ".." ? "" : text;
    }
    std::sort(values.begin(), values.end());
    std::string text;
    for (std::string_view const value : values)
        text += (text.empty() ? "" : ",") + std::string{value};
    return key.any_case ? "~{" + lower(text) + "}" : "{" + text + "}";
}

std::string fact_of(ConfigKey const& key, char scope, KafkaVersion version)
{
    std::string const type{key.type_in(version)};
    auto const by_default = key.default_in(version);
    std::string fact = "key\t";
    fact += scope;
    fact += "\t" + std::string{key.name} + "\t" + (type == "enum" ? "string" : type) + "\t" +
            (!by_default           ? "-"
             : by_default->empty() ? "\"\""
                                   : *by_default);
    std::string const valid = valid_text(key, version);
    std::string const synonym =
        scope == 'T' && !key.broker_synonym.empty() ? "\t=" + std::string{key.broker_synonym} : "";
    std::string const marks = std::string(key.internal.has(version) ? "\tinternal" : "") +
                              (scope == 'S' && key.dynamic.has(version) ? "\tdynamic" : "");
    if (!valid.empty() || !synonym.empty() || !marks.empty())
        fact += "\t" + valid + synonym + marks;
    return fact;
}

// A key of several scopes has one line in the facts; here each scope gets its own.
Lines by_scope(Lines const& facts)
{
    Lines all;
    for (std::string const& fact : facts) {
        std::size_t const end = fact.find('\t', 4);
        for (char const scope : fact.substr(4, end - 4))
            all.insert("key\t" + std::string{scope} + fact.substr(end));
    }
    return all;
}

Lines keys_of(KafkaVersion version)
{
    std::map<Scope, char> const letters{
        {Scope::broker, 'S'},   {Scope::controller, 'S'}, {Scope::topic, 'T'}, {Scope::group, 'G'},
        {Scope::producer, 'P'}, {Scope::consumer, 'R'},   {Scope::quota, 'Q'}};
    Lines all;
    for (ConfigKey const& key : all_keys())
        if (key.exists_in(version))
            for (Scope const scope : key.scopes)
                all.insert(fact_of(key, letters.at(scope), version));
    return all;
}

std::string difference(Lines const& kafka, Lines const& here)
{
    std::string text;
    for (std::string const& line : kafka)
        if (!here.contains(line))
            text += "\nKafka: " + line;
    for (std::string const& line : here)
        if (!kafka.contains(line))
            text += "\nhere:  " + line;
    return text;
}

}  // namespace

TEST_CASE("every key has the type, default and range that Kafka gives it, in each version")
{
    // Read by the authorizer and by the plugins' loader; not every version defines them.
    Lines const undefined{"super.users", "allow.everyone.if.no.acl.found", "config.providers"};
    for (KafkaVersion const version : simulated_versions()) {
        CAPTURE(to_string(version));
        Lines const kafka = by_scope(facts_of(version, "key\t"));
        Lines here = keys_of(version);
        std::erase_if(here, [&](std::string const& line) {
            std::string const name{split(line, '\t')[2]};
            return !kafka.contains(line) &&
                   (undefined.contains(name) || name.starts_with("rlmm.config."));
        });
        CHECK(difference(kafka, here) == "");
    }
}

TEST_CASE("metadata versions and feature levels are those of each release")
{
    for (KafkaVersion const version : simulated_versions()) {
        CAPTURE(to_string(version));
        Lines metadata;
        // Kafka 3.9 also lists the metadata versions from before 4.0's minimum.
        MetadataVersion const first =
            version >= KafkaVersion{4, 0} ? oldest_metadata_version(version) : MetadataVersion{1};
        MetadataVersion before{};
        for (MetadataVersion const each : all_metadata_versions()) {
            if (each >= first && each <= latest_metadata_version(version))
                metadata.insert("metadata\t" + std::to_string(each.level) + "\t" + to_string(each) +
                                "\t" + (metadata_changed_between(each, before) ? "true" : "false"));
            before = each;
        }
        CHECK(difference(facts_of(version, "metadata\t"), metadata) == "");

        Lines features;
        for (SupportedFeature const& each : supported_features(version))
            if (each.name != metadata_version_feature)
                features.insert("feature\t" + each.name + "\t" + std::to_string(each.max));
        Lines released = facts_of(version, "feature\t");
        std::erase_if(released, [](std::string const& line) { return line.ends_with("\t0"); });
        CHECK(difference(released, features) == "");
    }
}

}  // namespace odradek::kafka
