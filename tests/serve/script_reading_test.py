"""`serve` finds the topics in a generated init script that bash creates when it runs the script.
If only a run can show them, it prints a difference.

SCRIPT_SEEDS=200 is the full size.
"""
import os
import random
import re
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
CREATE = "kafka-topics.sh --create --topic t${V}"
# Each %s is a command that uses $V.
KNOWN_FORMS = [
    "V=a; (V=b; cd /); %s", "V=a; : $(V=b); %s", "V=a; g() { local V=b; }; g; %s",
    "export PREFIX V=a; %s", "V=; : ${V:=a}; %s", "V=a:b:c; V=${V%%%%:*}${V##*:}${V%%:?:c}; %s",
    'IFS=: read -r _ V _ <<< "a:$PREFIX:c"; %s', "IFS=, read -ra V <<< a,b; %s",
    "set -- a b; shift; V=$1; %s", "g() ( V=${1-a}; %s\n); g",
    "unset W; W=b; bash -c 'V=${W:-a}; %s'", "set -a; U=b; set +a; bash -c 'V=${U:-a}; %s'",
    "timeout 60 bash -c 'V=a; %s'", "bash <<< 'V=a; %s'", "V=a; cd . || exit; %s",
    "V=a; while true; do break; done; %s", "V=a; case a in (a) (:) ;; b|c) : ;; esac; %s"]
UNKNOWN_FORMS = [
    "true || %s", "false && %s", "! true && %s", "echo a | grep -q b &>/dev/null && %s",
    "[ a = b ] && { :; %s\n}", "[ a = b ] && ( :; %s\n)", "((1 > 2)) && %s",
    "[ a = b ] && for i in a; do %s\ndone", "[ a = b ] && echo | %s",
    "if true; then :; elif %s\nthen :; fi", "[ a = a ] && exit 0; %s", "exit; %s",
    "for V in a b; do [ $V = a ] && continue; %s\ndone", "for V in a b; do %s\nbreak; done",
    "g() { [ a = a ] && return; %s\n}; g", "g() { V=b; }; [ a = b ] && g; %s",
    "V=1; ((V++)); %s", "V=1; let V+=1; %s", "V[0]=b; %s", "printf -v V b; %s",
    "for ((i = 0; i < 2; i++)); do V=$i; %s\ndone", "echo '%s' | bash",
    "X=$(\n# it's\n:)\n%s", "./run.sh %s"]
UNKNOWN_STARTS = ["cat job.sh | bash", "bash < job.sh", "env A=1 ./job.sh", "./run.sh ./job.sh",
                  "for f in j*.sh; do bash $f; done", "echo job.sh | xargs bash"]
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
    def compare(self, text, others, is_known=True):
        """Returns the number of topics."""
        port, = free_ports(1)
        files = others | {"scripts/main.sh": text, "bin/kafka-topics.sh": TOOL}
        file = self.project({"kafka": broker("kafka", port), "init": {
            "image": IMAGE, "volumes": ["./scripts:/scripts"], "working_dir": "/scripts",
            "command": "bash main.sh", "environment": VARIABLES}}, files)
        for name in files:
            (self.folder / name).chmod(0o755)
        created = self.write("created", "")
        subprocess.run(["bash", "main.sh"], cwd=self.folder / "scripts", check=is_known,
                       capture_output=True, env=VARIABLES | {
                           "CREATED": str(created),
                           "PATH": f"{self.folder}/bin:{os.environ['PATH']}"})
        wanted = {name: int(count)
                  for name, count in map(str.split, created.read_text().splitlines())}
        with self.subTest(text), self.serve(file) as server:
            has_difference = re.search("difference.*(command|condition)", server.stderr())
            if is_known or not has_difference:
                self.assertEqual(topics_at(port), wanted, files)
                self.assertIsNone(has_difference)
        return len(wanted)

    def test_the_topics_are_those_that_bash_creates(self):
        total = 0
        for seed in range(int(os.environ.get("SCRIPT_SEEDS", "12"))):
            script = Script(seed)
            text = script.block(["PREFIX"], 0) + "\n" + script.create([])
            total += self.compare(text, script.files)
        self.assertGreater(total, 20)

    def test_variables_have_the_scopes_and_values_of_bash(self):
        script = "\n".join(form % f"{CREATE}-{i}" for i, form in enumerate(KNOWN_FORMS))
        files = {"scripts/common.sh": f"make() {{ V=$1; {CREATE}; }}"}
        script += '\nsource "$(dirname "$0")/common.sh"; make z'
        self.assertEqual(self.compare(script, files), len(KNOWN_FORMS) + 1)

    def test_a_result_that_needs_a_run_is_a_difference(self):
        files = {"scripts/job.sh": f"#!/bin/bash\nV=a; {CREATE}",
                 "scripts/run.sh": '#!/bin/bash\nif true; then all=("$@"); fi; "${all[@]}"'}
        for text in [form % CREATE for form in UNKNOWN_FORMS] + UNKNOWN_STARTS:
            self.compare("export V=a\n" + text, files, is_known=False)


if __name__ == "__main__":
    unittest.main()
