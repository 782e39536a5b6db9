// Decides whether a Java broker would trust a client's certificate chain. OpenSSL's rules differ:
// it takes any certificate with its issuer's name for self-signed, checks the dates of trusted
// certificates, and has other limits for algorithms. Source: PKIXValidator, EndEntityChecker, and
// jdk.certpath.disabledAlgorithms of Java 17.
#pragma once

#include <vector>

#include "tools/cli/serving/security/certificates.h"

namespace odradek::cli {

struct JavaTrust {
    Certificates anchors;
    bool checks_dates{true};

    // `chain` is as the client sent it, and begins with its own certificate. Returns X509_V_OK, or
    // OpenSSL's code for the problem.
    int verify(std::vector<X509*> const& chain) const;
};

}  // namespace odradek::cli
