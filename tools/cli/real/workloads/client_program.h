// Compiles the embedded Java client program (tools/cli/real/clients/) against a Kafka release.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace odradek::cli {

struct KafkaHome;

struct JavaFile {
    std::string_view name;  // "Main.java"
    std::string_view text;
};
std::vector<JavaFile> const& client_sources();

// The folder with its classes. Compiled once for each Kafka, and kept beside its jars. UserError
// (74) if there is no `javac`, or if this Kafka is another one than those it was written for.
std::string client_program(KafkaHome const& home);

}  // namespace odradek::cli
