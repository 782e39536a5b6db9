"""`serve` finds the topics in a generated init script that bash creates when it runs the script.

SCRIPT_SEEDS=200 is the full size.
"""
import os
import random
import subprocess
import unittest

from compose_test import IMAGE, ProjectCase, broker, topics_at
from existing_suite_test import free_ports

# Prints the topic and its partitions.
TOOL = """#!/bin/bash
count=1
while [ $# != 0 ]; do
  case $1 in
    --list) exit ;;
    --topic) name=$2 ;;
    --topic=*) name=${1#*=} ;;
    --partitions) count=$2 ;;
  esac
  shift
done
echo "$name $count" >>"$CREATED"
"""
VARIABLES = {"PREFIX": "shop", "EMPTY": "", "OPTIONS": "--partitions 3"}


class Script:
    def __init__(self, seed):
        self.draws = random.Random(seed)
        self.files = {}
        self.count = 0

    def name(self, prefix):
        self.count += 1
        return f"{prefix}{self.count}"

    def create(self, parts):
        word = "".join(self.draws.choice([f"${{{part}}}", f'"${part}"']) + "." for part in parts)
        word += self.draws.choice(["", "${EMPTY:-a}", "${ABSENT-b}", "'c'", "\\d", '"$EMPTY"'])
        return " ".join([
            self.draws.choice(["", "PREFIX=no", "timeout 60"]), "kafka-topics.sh --create",
            self.draws.choice(["--topic ", "--topic=", "\\\n  --topic "]) + word + self.name("t"),
            self.draws.choice(["", "$OPTIONS", '--partitions "2"']),
            self.draws.choice(["", ">/dev/null 2>&1", "|| true", "| cat", "&& echo 'a; b'"])])

    def statement(self, parts, depth):
        variable, name = self.name("v"), self.name("f")
        kind = self.draws.choice(["create", "noise", *["set", "for", "array", "function", "file",
                                                       "shell", "group", "IFS"] * (depth < 3)])
        if kind == "create":
            return self.create(parts)
        if kind == "noise":
            return self.draws.choice([
                "# kafka-topics.sh --create --topic no\n:", 'echo "kafka-topics.sh --create # ("',
                "until kafka-topics.sh --list; do sleep 1; done", "if true; then echo; else :; fi",
                "case x in a) echo ;; *) : ;; esac", "cat <<END\nit's\nEND\n:"])
        has_value = kind not in ("shell", "group")
        body = self.block([*parts, *[variable] * has_value], depth + 1)
        if kind == "file":
            self.files[f"scripts/{name}.sh"] = f"#!/bin/bash\nexport {variable}=$1\n{body}\n"
            return self.draws.choice(["", "bash ", ". "]) + f"./{name}.sh e"
        if kind == "shell":
            return "bash -ec '" + body.replace("'", "'\\''") + "'"
        each = f"do export {variable}; {body}\ndone"
        return {"set": f'export {variable}="$PREFIX-f"\n{body}',
                "for": f'for {variable} in g "h" $PREFIX; {each}',
                "IFS": f"{name}=m,n; IFS=,; for {variable} in ${name}; do IFS=' '; {each[3:]}",
                "array": f'{name}=(i\n "j")\nfor {variable} in "${{{name}[@]}}"\n{each}',
                "function": f'{name}() {{\n export {variable}="$2"\n{body}\n}}\n'
                            f"{name} '' k; {name} a l",
                "group": self.draws.choice(["{ %s\n}", "( %s\n)"]) % body}[kind]

    def block(self, parts, depth):
        return self.draws.choice(["\n", "; "]).join(
            self.statement(parts, depth) for _ in range(self.draws.randint(1, 3)))


class GeneratedScripts(ProjectCase):
    def test_the_topics_are_those_that_bash_creates(self):
        total = 0
        for seed in range(int(os.environ.get("SCRIPT_SEEDS", "12"))):
            script = Script(seed)
            text = script.block(["PREFIX"], 0) + "\n" + script.create([])
            port, = free_ports(1)
            files = script.files | {"scripts/main.sh": text, "bin/kafka-topics.sh": TOOL}
            file = self.project({"kafka": broker("kafka", port), "init": {
                "image": IMAGE, "volumes": ["./scripts:/scripts"], "working_dir": "/scripts",
                "command": "bash main.sh", "environment": VARIABLES}}, files)
            for name in files:
                (self.folder / name).chmod(0o755)
            created = self.write("created", "")
            subprocess.run(["bash", "main.sh"], cwd=self.folder / "scripts", check=True,
                           capture_output=True, env=VARIABLES | {
                               "CREATED": str(created),
                               "PATH": f"{self.folder}/bin:{os.environ['PATH']}"})
            wanted = {name: int(count)
                      for name, count in map(str.split, created.read_text().splitlines())}
            total += len(wanted)
            with self.subTest(seed), self.serve(file) as server:
                self.assertEqual(topics_at(port), wanted, files)
                self.assertNotRegex(server.stderr(), "command|condition")
        self.assertGreater(total, 20)


if __name__ == "__main__":
    unittest.main()
