// The layout of an entry in inputs.bin, which holds a recording (see recording.h). It is a released
// format, odradek/recording/1. The file is a sequence of entries, with big-endian integers:
//
//   bytes  field
//   1      code
//   8      simulated time in nanoseconds; never decreases
//   8      connection ID, for codes 0 to 2 and 15 to 17; the end of a stream, for codes 11 to 14
//   4      payload size
//   4      CRC-32C of the payload
//   4      CRC-32C of the preceding 25 bytes
//
// The payload follows. Its numbers have 4 bytes, except for a port, which has 2.
//
//   code    meaning                        payload
//   0       connection opened              client index, broker ID
//   1       request                        the frame without its size prefix
//   2       connection closed
//   3       steps added                    a step or an array of steps, as JSON
//   4       settle phase started           the reason why `test` stopped early, if it did
//   5, 6    line on stdout, stderr         client index, 0, the line without its terminator
//   7       program exited                 client index, exit code or negated signal number
//   8       check command exited           0, status, the end of its output
//   9       query ended                    index among the distinct queries, status, rows or error
//   10      program listens                client index, 0, port
//   11      stream opened                  client index, server index, port
//   12      stream data                    the bytes
//   13, 14  stream half-closed, closed
//   15, 16  address, certificate subject   the text
//   17      wrong protocol, or TLS failed  the problem; none if TLS just ended without a request
//   18      TLS left without a request     "java" if the client is Java's, else none
//           or a close notice
//   255     abandoned at the size limit
//
// A stream is a connection between two programs. Its client end has an even ID, and its server end
// the next one. Requests are recorded without TLS. A SASL token is replaced with its SaslStep
// (model/serving/security/sasl_session.h), and a salted password with its StoredKey and ServerKey.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "model/base/external/input.h"

namespace odradek::cli::recording_entry {

// A header has the code, time, connection, payload size, payload checksum, and the checksum of
// these fields. The last one distinguishes a damaged size from a partially written entry.
inline constexpr std::size_t checked_header_bytes = 1 + 8 + 8 + 4 + 4;
inline constexpr std::size_t header_bytes = checked_header_bytes + 4;
inline constexpr std::size_t open_payload_bytes = 4 + 4;
inline constexpr std::size_t port_payload_bytes = 4 + 4 + 2;
inline constexpr std::size_t program_prefix_bytes = 4 + 4;  // Client and status.

using Kind = kafka::ExternalInput::Kind;
// The kinds of input, indexed by an entry's code.
inline constexpr std::array kinds{Kind::open,
                                  Kind::frame,
                                  Kind::close,
                                  Kind::steps,
                                  Kind::settle,
                                  Kind::stdout_line,
                                  Kind::stderr_line,
                                  Kind::program_exit,
                                  Kind::check_result,
                                  Kind::query_result,
                                  Kind::listening,
                                  Kind::stream_open,
                                  Kind::stream_data,
                                  Kind::stream_shutdown,
                                  Kind::stream_close,
                                  Kind::peer_address,
                                  Kind::peer_certificate,
                                  Kind::protocol_error,
                                  Kind::tls_abandoned};
// The code of the entry that says that recording stopped early.
inline constexpr std::uint8_t abandoned_code = 255;

constexpr bool is_from_program(Kind kind)
{
    return kind == Kind::stdout_line || kind == Kind::stderr_line || kind == Kind::program_exit ||
           kind == Kind::check_result || kind == Kind::query_result;
}

// True if the payload is the client, the server and the port.
constexpr bool has_port(Kind kind) { return kind == Kind::listening || kind == Kind::stream_open; }

}  // namespace odradek::cli::recording_entry
