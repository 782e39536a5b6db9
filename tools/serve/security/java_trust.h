// Decides whether a Java broker would trust a client's certificate chain. OpenSSL's rules differ:
// it takes any certificate with its issuer's name for self-signed, checks the dates of trusted
// certificates, and has other limits for algorithms. Source: PKIXValidator, EndEntityChecker, and
// jdk.certpath.disabledAlgorithms and SignatureScheme of Java 25.
//
// A chain has at most eight certificates. One that is itself in the trust store is accepted.
// Otherwise:
//
// - Its signatures must lead to a trusted certificate. It may have the same subject as its CA, and
//   that CA may have expired.
// - An issuer must be marked as a CA, unless it is trusted and of version 1.
// - RSA and DSA keys below 1,024 bits, unsupported curves and unknown critical extensions are
//   refused, and so are DSA signatures in TLS 1.3.
// - Signatures may use SHA-1, SHA-256, SHA-384, SHA-512 or EdDSA, and in TLS 1.2 also SHA-224. MD5
//   and SHA-3 are refused. RSA-PSS may use any digest in TLS 1.2, but only SHA-256, SHA-384 or
//   SHA-512 in TLS 1.3.
// - Its key usages, if it has any, must allow signatures and TLS clients.
#pragma once

#include <vector>

#include "tools/serve/security/certificates.h"

namespace odradek::cli {

// Whether this is an EC key on another curve than P-256, P-384 or P-521, the only ones in Java.
bool has_unsupported_curve(EVP_PKEY const* key);

struct JavaTrust {
    Certificates anchors;
    bool checks_dates{true};

    // `chain` is as the client sent it, and begins with its own certificate. `tls_version` is a
    // value such as TLS1_3_VERSION. Returns X509_V_OK, or OpenSSL's code for the problem.
    int verify(std::vector<X509*> const& chain, int tls_version) const;
};

}  // namespace odradek::cli
