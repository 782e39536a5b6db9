// Locates the Java installation and provides JVM options for Kafka.
#pragma once

#include <string>
#include <vector>

namespace odradek::cli {

// The program `java`: of $JAVA_HOME, else the one in PATH, with links followed, so that `javac` of
// the same Java lies beside it. UserError if there is none, or if it is too old.
std::string find_java();

// "17.0.21", as the file `release` in its folder says; empty: it has none.
std::string java_release(std::string const& java);

// Where a program is that is called by its name; empty: nowhere in PATH.
std::string program_in_path(std::string const& name);

// Options of a JVM that starts fast, takes little, and logs a line as
// "17:04:05.123 [main] INFO kafka.server.KafkaRaftServer - ...", whichever of Kafka's loggers is on
// its class path. `folder` is one of ours, where the loggers' own files are put.
std::vector<std::string> small_jvm(std::string const& folder);

}  // namespace odradek::cli
