"""A Probe for a cluster with SASL and an authorizer."""
import copy
import itertools
import re

from probe import Probe, eventually
from sasl_client import HASHES, SHA256, credential, log_in
from wire_client import Connection

SECURITY = {"users": {name: {"password": f"{name}-secret"} for name in ("admin", "alice")},
            "superUsers": ["admin"], "acls": []}
PASSWORD = "secret"  # Of the users that cases create.

# The index of a name is its code.
RESOURCES = "Unknown Any Topic Group Cluster TransactionalId DelegationToken User".split()
OPERATIONS = ("Unknown Any All Read Write Create Delete Alter Describe ClusterAction "
              "DescribeConfigs AlterConfigs IdempotentWrite CreateTokens DescribeTokens "
              "TwoPhaseCommit").split()
ANY, MATCH, LITERAL, PREFIXED = 1, 2, 3, 4
DENY, ALLOW = 2, 3
ANY_ACL = {"resource_type_filter": ANY, "resource_name_filter": None, "pattern_type_filter": ANY,
           "principal_filter": None, "host_filter": None, "operation": ANY, "permission_type": ANY}


def exact_filter(acl):
    return dict(zip(ANY_ACL, acl.values()))


class SecureProbe(Probe):
    """Its requests come from the super user, unless it is a result of acting_as() or users()."""

    def __init__(self, brokers, release):
        super().__init__(brokers, release)
        self.login = ("admin", "admin-secret", "PLAIN")
        self.opened = []
        self.user_numbers = itertools.count()

    def connect(self, broker=1):
        """Returns a new connection that is not authenticated."""
        self.opened.append(Connection(self.brokers[broker]))
        return self.opened[-1]

    def connection(self, broker, lane=0):
        if (broker, lane) not in self.connections:
            connection = self.connect(broker)
            response = log_in(connection, *self.login)
            assert response["error_code"] == 0, response
            self.connections[broker, lane] = connection
        return self.connections[broker, lane]

    def disconnect(self):
        """Closes this user's connections. The next request logs in again."""
        while self.connections:
            self.connections.popitem()[1].close()

    def close(self):
        while self.opened:
            self.opened.pop().close()

    def normalize(self, value, name, mask, sort):
        if name == "error_message" and value:  # Kafka prints its internal request object.
            value = re.sub(r"(?s)^Request .* (?=is not authorized|needs )", "Request <request> ",
                           value)
        result = super().normalize(value, name, mask, sort)
        if isinstance(value, dict) and {"principal", "host"} <= set(value):
            result["host"] = value["host"]  # The host of an ACL is no broker's address.
        return result

    def acting_as(self, user, password=PASSWORD, mechanism=SHA256):
        """Returns a probe with the same names and records, whose requests come from that user."""
        other = copy.copy(self)
        other.login, other.connections = (user, password, mechanism), {}
        return other

    def acl(self, text, name=None, pattern=None, permission=ALLOW, host="*", principal=None):
        """`text` is "OPERATION RESOURCE". Without a name, the ACL covers all names of this case."""
        operation, resource = text.split()
        if resource == "Cluster" and name is None:
            name = "kafka-cluster"
        return {"resource_type": RESOURCES.index(resource),
                "resource_name": self.prefix if name is None else name,
                "resource_pattern_type": (PREFIXED if name is None else LITERAL)
                if pattern is None else pattern,
                "principal": principal, "host": host, "operation": OPERATIONS.index(operation),
                "permission_type": permission}

    def wait_for_acl(self, acl, present=True):
        for broker in self.brokers:
            eventually(lambda broker=broker: present == bool(
                self.call(broker, "DescribeAcls", **exact_filter(acl))["resources"]))

    def synchronize(self):
        """Returns when all brokers have applied all earlier changes of the metadata."""
        # Brokers can apply the changes of one batch in any order, so this takes two batches.
        marker = self.acl("Describe Group", "marker", principal=f"Marker:{self.prefix}")
        self.call(1, "CreateAcls", creations=[marker])
        self.wait_for_acl(marker)
        self.call(1, "DeleteAcls", filters=[exact_filter(marker)])
        self.wait_for_acl(marker, present=False)

    def apply(self, api, **fields):
        results = self.call(1, api, **fields)["results"]
        assert not any(one["error_code"] for one in results), results

    def bind(self, user, acls):
        """An ACL is a result of acl(), or only its `text`."""
        acls = [self.acl(one) if isinstance(one, str) else one for one in acls]
        return [one | {"principal": one["principal"] or f"User:{user}"} for one in acls]

    def grant(self, user, *acls):
        self.apply("CreateAcls", creations=self.bind(user.login[0], acls))
        self.synchronize()

    def users(self, *acl_lists):
        """Creates a user for each list of ACLs, and returns their probes."""
        names = [self.name(f"user{next(self.user_numbers)}") for _ in acl_lists]
        self.apply("AlterUserScramCredentials",
                   upsertions=[credential(name, PASSWORD) for name in names])
        if creations := sum(map(self.bind, names, acl_lists), []):
            self.apply("CreateAcls", creations=creations)
        self.synchronize()
        return [self.acting_as(name) for name in names]

    def create_scenario_users(self, security):
        """Gives a real cluster the SCRAM credentials that a served cluster has from the start."""
        for mechanism in HASHES:
            self.apply("AlterUserScramCredentials", upsertions=[
                credential(name, user["password"], mechanism)
                for name, user in security["users"].items()])
        self.synchronize()
        self.close()
