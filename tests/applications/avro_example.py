"""The example with Avro records, over SASL_SSL. It needs the serializers' packages."""
from examples import Example
from launch import EXAMPLES
from schema_registry import python_with_serializers

PASSWORD = "shipping-secret"


class AvroExample(Example):
    def scenario_json(self):
        security = {"users": {"shipping": {"password": PASSWORD}}, "tls": {},
                    "sessionLifetime": "20s"}
        return super().scenario_json() | {"security": security}

    def command(self, launcher):
        return ["env", "KAFKA_SECURITY_PROTOCOL=SASL_SSL", "KAFKA_SASL_MECHANISM=SCRAM-SHA-512",
                "KAFKA_SASL_USERNAME=shipping", f"KAFKA_SASL_PASSWORD={PASSWORD}",
                *python_with_serializers(self.source)]


CASES = {"shipping": AvroExample(EXAMPLES / "shipping.py", "shipping", "output-missing")}
