package odradek

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
)

// security is the server's description of the settings that its clients need.
type security struct {
	Mechanisms        []string
	CAFile            string
	ClientCertificate string // This file has the key too.
}

// tlsConfig returns nil if the brokers do not use TLS.
func (s security) tlsConfig() (*tls.Config, error) {
	if s.CAFile == "" {
		return nil, nil
	}
	authorities, err := os.ReadFile(s.CAFile)
	if err != nil {
		return nil, err
	}
	config := &tls.Config{RootCAs: x509.NewCertPool()}
	if !config.RootCAs.AppendCertsFromPEM(authorities) {
		return nil, fmt.Errorf("%s has no certificate", s.CAFile)
	}
	if s.ClientCertificate != "" {
		certificate, err := tls.LoadX509KeyPair(s.ClientCertificate, s.ClientCertificate)
		if err != nil {
			return nil, err
		}
		config.Certificates = []tls.Certificate{certificate}
	}
	return config, nil
}
