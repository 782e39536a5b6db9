// Checks the invariant authentication-failed, which reports the failed logins of real clients.
//
// A TLS connection without a request can come from a health probe, a client that is shutting down,
// or one that rejected the certificate. Node.js, and the Java client before 3.2, send no alert in
// the last case, so the end of the connection decides:
//
// - With a close notice, or before the client has read the broker's handshake, the run fails only
//   if the client never sends a request.
// - In a Java handshake, within 250 ms of a Java client from 3.2 on closing a working connection,
//   it is part of that shutdown. A handshake does not show the version, so this can hide a single
//   rejection by an older Java client on the same ports.
// - Without a close notice, within 250 ms of the client closing a working connection, the run is
//   inconclusive (`tls-unconfirmed`).
// - Without a close notice at any other time, the certificate counts as rejected.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "model/check/verdicts.h"

namespace odradek::kafka::serving {

class AuthenticationChecker {
public:
    // A reason why a failure may be harmless.
    enum class BenignCause : std::uint8_t {
        none,
        password_changed,  // Harmless if the client logs in later, with the new password.
        shutdown,          // A client that closes gives up its TLS handshakes too.
        possible_probe,    // Perhaps a port check. Harmless if the client ever sends a request.
    };
    struct Failure {
        std::uint32_t client{0};
        std::string client_id;
        std::string user;
        std::string message;
        BenignCause benign_cause{BenignCause::none};
        sim::Instant time;
        std::uint64_t event{0};
        bool is_java{false};
    };

    // A connection counts as active from its first request on.
    void on_first_request(std::uint32_t client) { clients_.insert(client); }
    // `is_alerting_java`: a Java client that would send an alert if it rejected the certificate.
    // The Java handshakes that end together with its connection are therefore no rejections.
    void on_close_by_client(std::uint32_t client, sim::Instant time, bool is_alerting_java);
    void on_login(std::uint32_t client, std::string const& client_id, std::string const& user);
    // Returns false if the message is known to be a repetition.
    bool on_failure(Failure failure);
    bool has_definite_failure() const
    {
        return !failures_.empty() && failures_.begin()->first.first == BenignCause::none;
    }
    void finish(check::Verdicts& verdicts) const;
    // The message of a handshake that was abandoned while its client closed active connections,
    // which does not tell a shutdown from a rejected certificate. Empty if there was none.
    std::string ambiguous_failure() const;

private:
    struct Repeated {
        Failure first;
        std::uint64_t count{0};
    };
    using Failures = std::map<std::pair<BenignCause, std::string>, Repeated>;
    using Closes = std::map<std::uint32_t, sim::Instant>;

    static bool is_near_close(Failure const& failure, Closes const& closes);
    bool is_ambiguous(Failure const& failure) const;
    void decide_until(sim::Instant time);
    static bool add(Failures& failures, Failure failure);

    Failures failures_;
    std::deque<Failure> undecided_;  // Recent failures that may yet be part of a shutdown.
    std::string ambiguous_;
    std::set<std::uint32_t> clients_;  // The clients that have sent a request.
    // When each client last closed an active connection.
    Closes last_closes_;
    Closes last_alerting_closes_;
};

}  // namespace odradek::kafka::serving
