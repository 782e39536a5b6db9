"""`test`, `serve` and `new` find the arguments and values that `docker compose config` prints.

The projects are generated from seeds. Compose only reads their files, and needs no engine.
"""
import json
import random
import re
import shutil
import subprocess
from pathlib import Path

from launch import toolchains

NAMES = ["X_A", "X_B", "X_C", "X_D", "X_e"]
TEXTS = ["a", "b c", "/app", "é", "x#y", "=", "{{X_A}}", "{data}", "{env:X_A}", "%X_A%", "$$x"]
BRACES = ["{a}b", "{{a}}", "$${X_A}"]  # Compose pairs them in its own way.
PLAIN = ["True", "no", "1.50", "010", "0x1f", "1_000", "1e3", "1234567.5", "2024-01-01", "8080"]
ESCAPES = [r"\n", r"\t", r"\\", r"\"", r"\'", r"\$X_A", r"\q", "\n", " #"]
SHOW = """#!/bin/sh
cat /proc/$$/environ >"$RESULTS/$HOSTNAME.env"
printf '%s\\0' first "$@" >"$RESULTS/$HOSTNAME.arguments"
exec sleep 999
"""
# `serve` reads this script instead of running it. An ACL can carry any text to the scenario.
SHOWN = [*NAMES, "X_F", "X_TYPED"]
SHOW_IN_ACL = """#!/bin/sh
all=
for word in "$@"; do all="$all<$word>"; done
kafka-acls --add --allow-principal User:a --group "$all[%s]"
""" % "|".join(f"${{{name}-unset}}" for name in SHOWN)
BROKER = """  kafka: {image: apache/kafka:4.1.0, environment: [KAFKA_NODE_ID=1,
    "KAFKA_PROCESS_ROLES=broker,controller", KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1,
    KAFKA_AUTHORIZER_CLASS_NAME=org.apache.kafka.metadata.authorizer.StandardAuthorizer]}
"""


class Project:
    def __init__(self, seed):
        self.draws = random.Random(seed)

    def some(self, values, most=3):
        return self.draws.sample(values, self.draws.randint(0, most))

    def text(self, extra=()):
        name, other = self.draws.sample(NAMES, 2)
        operator = self.draws.choice([":-", "-", ":+", "+"])
        references = [f"${name}.", f"${{{name}}}", f"${{{name}{operator}d e}}",
                      f"${{{name}{operator}${{{other}:-f}}}}"]
        references.append(f"${{{name}{operator}{self.draws.choice(BRACES)}}}")
        return "".join(self.some([*TEXTS, *references * 3, *extra]))

    def env_file(self, names, escapes=()):
        lines = ["# A comment", ""]
        for name in self.some(names, 4):
            value = self.draws.choice([self.text(), f'"{self.text(escapes)}"',
                                       f"'{self.text(escapes)}'"])
            lines.append(self.draws.choice([f"{name}={value}", f"export {name} = {value}",
                                            f"{name}: {value} # note", name]))
        return self.draws.choice(["\n", "\n", "\r\n"]).join([*lines, ""])

    def raw_env_file(self):
        return "".join(self.draws.choice([f" {name}={self.text(ESCAPES[:6])} # a\n",
                                          f"{name}='{self.text()}'\n#a\n", f"{name}\n"])
                       for name in self.some(NAMES[:3]))

    def environment(self, bare_names):
        values = {name: self.text(['"', "\\", "\n"]) for name in self.some(NAMES)}
        bare = [name for name in self.some(bare_names, 1) if name not in values]
        if self.draws.random() < 0.5:
            return json.dumps([*(f"{name}={text}" for name, text in values.items()), *bare])
        entries = [f"{name}: {json.dumps(text)}" for name, text in values.items()]
        entries += [f"{name}: null" for name in bare]
        return "{" + ", ".join([*entries, f"X_TYPED: {self.draws.choice(PLAIN)}"]) + "}"

    def service(self, *fields, is_override=False):
        words = [self.text() for _ in range(3)]
        line = f"""{words[0]} "{words[1]}" '{words[2]}' a\\ b""" + self.draws.choice(["", " && c"])
        tag = self.draws.choice(["", "", "!override " if is_override else ""])
        env_file = self.draws.choice(["a.env", "[b.env, c.env]",
                                      "[b.env, {path: raw.env, format: raw}]"])
        optional = [f"environment: {tag}{self.environment(NAMES[3:])}",
                    f"command: {json.dumps(self.draws.choice([words, line]))}",
                    f"env_file: {tag}{env_file}"]
        return "{" + ", ".join([*fields, *self.draws.sample(optional, 2)]) + "}"

    def files(self):
        def services(**entries):
            return "services:\n" + "".join(f"  {name}: {text}\n" for name, text in entries.items())

        base = "extends: {file: base/common.yaml, service: base}"
        files = {
            "Dockerfile": 'FROM debian\nCOPY show /app/\nENTRYPOINT ["/app/show"]', "show": SHOW,
            "compose.yaml": "include: [sub/compose.yaml]\n" + services(
                **{name: self.service("build: .") for name in "abcd"}, e=self.service(base),
                f=self.service("build: .", "profiles: [jobs]")),
            self.draws.choice(["compose.override.yml", "docker-compose.override.yaml", "dev.yml"]):
                services(**{name: self.service(is_override=True) for name in "abe"}),
            "base/common.yaml": services(base=self.service("build: ..")),
            "sub/compose.yaml": services(g=self.service("build: ..")),
            "sub/.env": self.env_file(NAMES),
            self.draws.choice(["unused.env", "unused.env", "own.env"]): self.env_file(NAMES),
            ".env": self.env_file(NAMES) + self.draws.choice(["", "COMPOSE_PROFILES=x,jobs\n"])}
        for folder in "", "base/", "sub/":
            files[f"{folder}raw.env"] = self.raw_env_file()
            for name in "abc":
                files[f"{folder}{name}.env"] = self.env_file([*NAMES[:3], "X_F", "2FA"], ESCAPES)
        return files


def write_project(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def resolved_services(compose, folder, options, shell):
    done = subprocess.run([compose, *options, "config", "--format=json"],
                          env={"HOME": str(folder), "DOCKER_HOST": "unix://no-engine", **shell},
                          cwd=folder, text=True, capture_output=True, check=False)
    assert done.returncode == 0, (folder, done.stderr)
    return json.loads(done.stdout.replace("$$", "$"))["services"]


def compare_served(compose, program, folder, seed):
    """Unlike `test`, `serve` also has the shell's variables. Returns the number of services."""
    project = Project(seed)
    files = project.files()
    write_project(folder, files | {"show": SHOW_IN_ACL,
                                   "compose.yaml": files["compose.yaml"] + BROKER})
    shell = {name: project.text() for name in project.some(NAMES, 2)}
    named = ["compose.yaml", "dev.yml"] if "dev.yml" in files else []
    options = ["--env-file=own.env"] * ("own.env" in files) + project.some(["--profile=jobs"], 1)
    services = resolved_services(compose, folder,
                                 [*(f"--file={name}" for name in named), *options], shell)
    del services["kafka"]
    done = subprocess.run([program, "serve", *(named or ["compose.yaml"]), *options, "--port=0",
                           "--", "/bin/true"], env=shell,
                          cwd=folder, text=True, capture_output=True, check=False)
    assert done.returncode == 2, (seed, done.stdout, done.stderr)
    scenario = json.loads(next(folder.glob("out/*/latest/scenario.json")).read_text())
    got = sorted(acl["group"] for acl in scenario["security"]["acls"])
    wanted = []
    for service in services.values():
        values = [service.get("environment", {}).get(name) for name in SHOWN]
        wanted.append("".join(f"<{word}>" for word in service["command"] or []) + "[" +
                      "|".join("unset" if value is None else value for value in values) + "]")
    assert got == sorted(wanted), (seed, set(got) - set(wanted), set(wanted) - set(got))
    return len(services)


def compare_tested(compose, program, folder, seed):
    """Returns the number of services."""
    files = Project(seed).files()
    write_project(folder, files)
    named = ["compose.yaml", "dev.yml"] if "dev.yml" in files else []
    options = ["--env-file=own.env"] * ("own.env" in files)
    services = resolved_services(compose, folder,
                                 [*(f"--file={name}" for name in named), *options], {})
    done = subprocess.run([program, "test", *(named or ["compose.yaml"]), "--allow-programs",
                           *options, "--env", f"RESULTS={folder}"],
                          cwd=folder, text=True, capture_output=True, check=False)
    assert done.returncode == 2, (seed, done.stdout, done.stderr)
    assert {file.name[0] for file in folder.glob("*.arguments")} == set(services), seed
    for name, service in services.items():
        arguments, variables = ((folder / f"{name}-0.{kind}").read_bytes().decode().split("\0")[:-1]
                                for kind in ("arguments", "env"))
        assert arguments[1:] == (service["command"] or []), (seed, name, arguments, service)
        got = {text for text in variables if text.startswith(("X_", "2FA"))}
        wanted = {f"{key}={value}" for key, value in service.get("environment", {}).items()
                  if value is not None}
        assert got == wanted, f"seed {seed}, {name}: got {got - wanted} instead of {wanted - got}"
    return len(services)


def compare_imported(compose, program, folder, seed):
    """`new` gets every file with --from. It keeps only simulated settings, so these are numbers."""
    draws = random.Random(seed)
    keys = ["log.retention.ms", "log.roll.ms", "log.retention.bytes", "log.flush.interval.messages"]
    settings = ["KAFKA_" + key.upper().replace(".", "_") for key in keys]

    def number(names):
        name, other = draws.sample(names, 2)
        return "1" + "".join(draws.sample(
            ["2", "3", f"${{{name}:-4}}", f"${{{name}:+5}}", f"${{{name}-${{{other}:-6}}}}"], 2))

    def lines(names, visible):
        return "".join(draws.choice(["%s=%s\n", 'export %s="%s" # a\n']) % (name, number(visible))
                       for name in names if draws.random() < 0.7)

    def environment():
        return "".join(
            f"      {name}: {draws.choice([number(NAMES)] * 3 + ['010', '0x1f', '1_000_000'])}\n"
            for name in draws.sample(settings, 1))

    files = {
        "compose.yaml": "services:\n  kafka:\n    image: apache/kafka:4.1.0\n"
        "    env_file: [a.env, conf/b.env]\n    environment:\n      KAFKA_NODE_ID: 1\n"
        "      KAFKA_PROCESS_ROLES: broker,controller\n      X_e: 7\n" + environment(),
        "compose.override.yml": "services:\n  kafka:\n    environment:\n" + environment(),
        ".env": "A=1\n" + lines(NAMES[:2], NAMES),
        "a.env": "B=1\n" + lines([NAMES[2], *settings], NAMES),
        "conf/b.env": "C=1\n" + lines([NAMES[3], *settings[2:]], NAMES)}
    write_project(folder, files)
    shell = {name: "8" for name in draws.sample(NAMES[:2], draws.randint(0, 1))}
    wanted = resolved_services(compose, folder, [], shell)["kafka"]["environment"]
    done = subprocess.run([program, "new", *(f"--from={name}" for name in files),
                           *(f"--var={name}={value}" for name, value in shell.items())],
                          cwd=folder, text=True, capture_output=True, check=False)
    assert done.returncode == 0, (seed, done.stderr)
    for key, name in zip(keys, settings):
        got = re.search(rf'"{key}": "?(\d+)', done.stdout)
        assert (got and got[1]) == wanted.get(name), (seed, key, got, wanted)
    return 1


class Agreement:
    def test(self, launcher, arguments):
        if not shutil.which("micromamba"):
            print("SKIP  suite compose  (micromamba is needed to install Compose)")
            return "skipped"
        tools = toolchains.cached("compose-5", [], lambda folder: toolchains.output_of(
            "micromamba", "create", "--yes", "--quiet", "--override-channels", "--channel",
            "conda-forge", "--prefix", folder / "env", "--no-deps", "docker-compose=5"))
        count = sum(compare(tools / "env/bin/docker-compose", Path(launcher.program).resolve(),
                            launcher.folder / f"{compare.__name__}-{seed}", seed)
                    for compare in (compare_tested, compare_served, compare_imported)
                    for seed in range(10 if arguments.short else 100))
        return f"{count} services agree"


CASES = {"compose": Agreement()}
