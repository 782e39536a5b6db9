// The text of the configuration table, in parts. Only keys.cpp and its test read it.
//
// A row is one line and the indented lines below it:
//
//   name scopes type default [,version:default]... [range] [values] fidelity [+since] [xremoved]
//        [=broker.synonym] [only{values}] [internal] [dynamic]
//       One line of documentation.
//       ! What is left out.
//       @ Where else it is said.
//
// A key of topics or groups that stands in for one of brokers says only that, and what is its own:
//
//   name scopes =broker.key [+since] [xremoved] [internal]
//
// scopes: B broker, C controller, T topic, G group, P producer, R consumer. type: Kafka's own (bool
// int short long double string class password list), or enum for a string of few values. default:
// `-` is null or none, `""` an empty string, `|` a comma; `0,4.0:5` is 0 and since 4.0 5, and so
// may a type change. range:
// `>=1`, `1..10`, `>=12,4.1:>=8388608`. values: `{a,b,c+4.1}`, c since 4.1; `~{a,b}` where capitals
// do not matter. fidelity: sim (simulated), machine (simulated where a process has a machine), none
// (no effect here), refuse (not simulated).
// only{...}: of a simulated key, the values that are; any other is refused when set, also the
// default. internal: Kafka documents it nowhere and leaves it out when a broker is described.
// dynamic: a server takes it up while it runs. `dynamic+4.0`: since 4.0, `internal<4.0`: before.
//
// The table has every key that a server, topic, group, producer or consumer reads. It leaves out
// those of admin clients and of client metrics, which nobody can set here, and what Kafka keeps for
// its own tests: server and topic keys that begin with "internal.".
#pragma once

#include <string_view>

namespace odradek::kafka {

std::string_view server_key_table();  // Replication, logs, controller, network of a server.
std::string_view
coordinator_key_table();  // Groups, transactions, share groups, streams, quotas, tiers.
std::string_view security_key_table();  // TLS, SASL, tokens, of servers and clients.
std::string_view topic_key_table();
std::string_view group_key_table();
std::string_view client_key_table();  // Producer and consumer.

}  // namespace odradek::kafka
