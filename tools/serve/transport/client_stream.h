// Converts between the bytes of a Kafka client's connection, with or without TLS, and frames.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/serve/cluster/client_endpoint.h"
#include "tools/serve/security/tls_session.h"
#include "tools/serve/transport/frame_buffer.h"

namespace odradek::cli {

class ClientStream {
public:
    // The stream reports the client's certificate and a wrong security protocol to `cluster`.
    ClientStream(ClientEndpoint& cluster, kafka::ConnectionId id, std::uint64_t max_frame_bytes,
                 BrokerTls const* tls, std::string const& listener = {});

    // Space for the next read. It stays valid until the next call of this function.
    std::span<char> prepare();
    void commit(std::size_t size);  // Accepts `size` bytes that were read into that space.
    void append(std::string_view bytes);
    // Call it before closing the connection in the cluster.
    void close();
    // The client has closed its socket without reading all of the broker's output.
    void on_unread_output() { has_unread_output_ = true; }
    void discard_input() { is_closed_ = true; }

    std::size_t buffered_bytes() const { return frames_.size(); }
    bool has_frame() const { return frames_.has_frame(); }
    std::string take_frame() { return frames_.take_frame(); }
    // The reason to close the connection after its complete frames, or an empty string.
    std::string problem() const;

    void write_frame(std::string& output, std::string const& frame);
    // Appends the messages of the TLS handshake that are due. Returns false if there are none.
    bool write_handshake(std::string& output);
    bool write_close_notify(std::string& output);  // The same, for the end of a TLS session.

private:
    void check_protocol(std::string_view first_bytes);
    void fail(std::string problem);

    ClientEndpoint& cluster_;
    kafka::ConnectionId id_;
    FrameBuffer frames_;
    std::unique_ptr<TlsSession> tls_;
    std::vector<char> ciphertext_;
    std::span<char> space_;
    std::string problem_;
    bool has_input_{false};
    bool has_plaintext_{false};
    bool has_unread_output_{false};
    bool is_closed_{false};
};

}  // namespace odradek::cli
