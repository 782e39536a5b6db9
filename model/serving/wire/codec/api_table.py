"""Parses apis.txt.

An API starts with a line `NAME KEY FLEXIBLE-VERSIONS RELEASE=VERSIONS...`. Its request and response
follow, with one line per field: `NAME TYPE VERSIONS [nullable=VERSIONS] [tag=N] [default=VALUE]`.
The fields of a struct are indented below it. An API without a request is only advertised.
"""
from dataclasses import dataclass, field
from pathlib import Path

VERSION_END = 32767


@dataclass
class Field:
    name: str
    type: str = ""  # Of the elements, if it is an array.
    is_array: bool = False
    versions: range = range(VERSION_END)
    nullable: range = range(0)
    tag: int | None = None
    default: str | None = None
    fields: list[Field] = field(default_factory=list)


@dataclass
class Api:
    name: str
    key: int
    flexible: range
    releases: dict[str, range]
    request: list[Field] = field(default_factory=list)
    response: list[Field] = field(default_factory=list)
    is_served: bool = False


def parse_range(text: str) -> range:
    if text == "none":
        return range(VERSION_END, VERSION_END)
    if text.endswith("+"):
        return range(int(text[:-1]), VERSION_END)
    low, high = text.split("-")
    return range(int(low), int(high) + 1)


def read_apis() -> dict[str, Api]:
    """The served APIs."""
    return {name: api for name, api in read_advertised_apis().items() if api.is_served}


def read_advertised_apis() -> dict[str, Api]:
    apis: dict[str, Api] = {}
    parents: list[list[Field]] = []
    for line in Path(__file__).with_name("apis.txt").read_text().splitlines():
        if not line or line.startswith("#"):
            continue
        words = line.split()
        options = dict(word.split("=") for word in words[3:])
        depth = (len(line) - len(line.lstrip())) // 2
        if depth == 0:
            releases = {release: parse_range(text) for release, text in options.items()}
            api = apis[words[0]] = Api(words[0], int(words[1]), parse_range(words[2]), releases)
        elif depth == 1:
            api.is_served = True
            parents = [getattr(api, words[0])]
        else:
            parsed = Field(words[0], words[1].removeprefix("[]"), words[1].startswith("[]"),
                           parse_range(words[2]), parse_range(options.get("nullable", "none")),
                           int(options["tag"]) if "tag" in options else None,
                           options.get("default"))
            parents[depth - 2].append(parsed)
            parents[depth - 1:] = [parsed.fields]
    return apis
