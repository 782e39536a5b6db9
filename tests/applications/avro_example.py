"""The example with Avro records, which needs the serializers' packages."""
from examples import Example
from launch import EXAMPLES
from schema_registry import python_with_serializers


class AvroExample(Example):
    def command(self, launcher):
        return python_with_serializers(self.source)


CASES = {"shipping": AvroExample(EXAMPLES / "shipping.py", "shipping", "output-missing")}
