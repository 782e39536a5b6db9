// Locates a Kafka release: either the user's installation or the cached published jars.
#pragma once

#include <string>

#include "model/base/versions/version.h"

namespace odradek::cli {

struct KafkaHome {
    std::string release;          // "4.4.0", as its jars say it.
    kafka::KafkaVersion version;  // Whose rules the simulated side has.
    std::string class_path;       // ".../libs/*"
    std::string java;             // The program that runs it.
    std::string class_archive{};  // With which a JVM of that class path starts faster; or empty.
};

// `given` is a release, such as "4.4.0": that of $KAFKA_HOME if it is that one, else the published
// jars, which Maven brings the first time. Or a folder with Kafka in it. UserError if there is no
// such Kafka, or if it cannot run here.
KafkaHome find_kafka(std::string const& given);
// Of a version, for servers that are upgraded: the newest release that is here, else the first one.
KafkaHome find_kafka_of(kafka::KafkaVersion version);

}  // namespace odradek::cli
