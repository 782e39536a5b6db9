"""The SASL, ACL and SCRAM APIs on a plaintext listener, without an authorizer."""
from probe import eventually
from sasl_client import credential
from secure_probe import ANY_ACL

ACL = {"resource_type": 2, "resource_name": "t", "principal": "User:u", "host": "*", "operation": 3,
       "permission_type": 3}


def case_sasl(probe):
    for api, fields in (("SaslHandshake", {"mechanism": "PLAIN"}),
                        ("SaslAuthenticate", {"auth_bytes": b"\0u\0p"})):
        for version in probe.versions(api):
            probe.check("plaintext", 1, api, version, **fields)


def case_acls(probe):
    for api, fields in (("DescribeAcls", ANY_ACL | {"pattern_type_filter": 3}),
                        ("CreateAcls", {"creations": [ACL, ACL | {"resource_name": ""}]}),
                        ("DeleteAcls", {"filters": [ANY_ACL | {"pattern_type_filter": 3}] * 2})):
        for version in probe.versions(api):
            probe.check("no authorizer", 1, api, version, **fields)
    probe.check("empty", 1, "CreateAcls")
    probe.check("empty", 1, "DeleteAcls")


def case_credentials(probe):
    name = probe.name("u")

    def describe(error_code):
        fields = {"users": [{"name": name}]}
        eventually(lambda: probe.call(1, "DescribeUserScramCredentials", **fields)[
            "results"][0]["error_code"] == error_code)
        probe.check("user", 1, "DescribeUserScramCredentials", **fields)

    probe.check("create", 2, "AlterUserScramCredentials", upsertions=[credential(name, "secret")])
    describe(0)
    probe.check("delete", 2, "AlterUserScramCredentials",
                deletions=[{"name": name, "mechanism": 1}])
    describe(91)
