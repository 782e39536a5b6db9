// The TLS settings and certificates that all simulated brokers share.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/scenario/security.h"
#include "tools/cli/serving/security/certificates.h"

namespace odradek::cli {

inline constexpr char const* tls_ca_file = "ca.pem";
inline constexpr char const* tls_trust_store_file = "truststore.p12";
inline constexpr char const* tls_client_file = "client.pem";

class BrokerTls {
public:
    // A seed is only for virtual time: see openssl::Library. Throws a UserError for a bad file.
    BrokerTls(kafka::TlsSpec const& spec, std::vector<std::string> const& hosts,
              std::optional<std::uint64_t> seed);

    SSL_CTX* context() const { return context_.get(); }
    bool has_client_certificates() const { return !clients_.empty(); }
    // Writes the files that clients need. They include the private keys of generated clients.
    void write_client_files(std::string const& directory) const;
    std::vector<std::string> client_file_names() const;
    // `date` if the certificates are valid then, and otherwise an hour after they become valid.
    sim::Instant valid_date(sim::Instant date) const;

private:
    void configure(kafka::TlsSpec::ClientAuth client_auth, bool checks_dates);

    openssl::Library library_;
    TlsIdentity identity_;
    Certificates trusted_;
    std::map<std::string, TlsIdentity> clients_;
    openssl::Owner<SSL_CTX> context_;
};

// Null if the cluster has no TLS.
std::unique_ptr<BrokerTls> make_broker_tls(kafka::SecuritySpec const& spec,
                                           std::vector<std::string> const& hosts,
                                           std::optional<std::uint64_t> seed);

}  // namespace odradek::cli
