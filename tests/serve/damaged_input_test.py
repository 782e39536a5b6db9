"""`serve` runs or refuses a damaged project promptly, and neither prints nor saves its secrets.

ODRADEK_SEEDS=1000 is a longer search.
"""
import json
import random
import re
import shutil
import sys
import unittest

from compose_test import AUTHORIZER, IMAGE, ProjectCase, broker
from existing_suite_test import HERE
from script_reading_test import CREATE, KNOWN_FORMS, UNKNOWN_FORMS, Script
from server import odradek

sys.path.append(str(HERE.parent / "importer"))
from mutation_test import SECRET, SEEDS, mutate  # noqa: E402

SECURITY = f"""\
kafka-configs.sh --alter --add-config "SCRAM-SHA-256=[password={SECRET}]" \\
  --entity-type users --entity-name app
kafka-acls.sh --add --allow-principal User:app --operation Read --topic "$PREFIX"
"""
FILES = {
    "compose.yaml": json.dumps({"services": {
        "kafka": broker("kafka", 19092, "SASL_PLAINTEXT", **AUTHORIZER,
                        KAFKA_OPTS="-Djava.security.auth.login.config=/conf/jaas.conf")
        | {"volumes": ["./conf:/conf"]},
        "init": {"image": IMAGE, "volumes": ["./scripts:/scripts"], "working_dir": "/scripts",
                 "command": "bash main.sh", "env_file": "init.env"}}}, indent=1),
    "conf/jaas.conf": "KafkaServer { // Users\n"
                      " org.apache.kafka.common.security.plain.PlainLoginModule required\n"
                      f' /* app */ user_app="{SECRET}";\n}};\n',
    "init.env": f"PREFIX=shop\nPASSWORD='{SECRET}'\n",
    "scripts/main.sh": SECURITY}
TOKENS = [*"(){}[]$`'\"\\;&|<>#*=\n ", "$(", "${", "((", "<<", "<<<", "=(", '"$@"', "${V%", "${1:=",
          *(f"\n{word} " for word in "for do done if then fi case esac function while eval . local "
            "shift set read return break exec bash cd main.sh".split())]
ENDLESS = ["f() { f; }; f", ". ./main.sh", "bash main.sh; bash main.sh",
           'a=\'eval "$a"\'; eval "$a"',
           "a=x\n" + "a=$a$a\n" * 64, "for i in a b c d; do " * 30 + ":" + "; done" * 30,
           "$(" * 50000, "${a:-" * 50000 + "}" * 50000, "{ " * 50000, "exec " * 50000,
           "set -- a\n" + 'set -- "$@" "$@"\n' * 64, "for i in a b c d; do cd a; " * 30]


class DamagedInput(ProjectCase):
    def check(self, changes, exit_codes=(2, 65, 74)):
        """Returns the output."""
        for name, text in (FILES | changes).items():
            (self.folder / name).parent.mkdir(exist_ok=True)
            self.write(name, text)
        shutil.rmtree(self.folder / "out", ignore_errors=True)
        done = odradek("serve", "compose.yaml", "--port=0", "--control-port=0", "--", "true",
                       cwd=self.folder)
        printed = done.stdout + done.stderr
        self.assertIn(done.returncode, exit_codes, printed)
        saved = "".join(file.read_text() for file in self.folder.glob("out/*/*/scenario.json"))
        self.assertEqual(re.findall(f"(?im)^.*(?:{SECRET}|\x1b).*", printed + saved), [])
        return printed

    def test_the_undamaged_project_is_served(self):
        self.assertNotIn("not applied", self.check({}, (2,)))

    def test_damaged_files(self):
        for seed in range(SEEDS):
            draws = random.Random(seed)
            name = draws.choice(list(FILES))
            text = mutate(mutate(FILES[name], draws), draws)
            with self.subTest(seed=seed, text=text):
                self.check({name: text})

    def test_damaged_scripts(self):
        for seed in range(SEEDS):
            draws, script = random.Random(seed), Script(seed)
            forms = draws.sample(KNOWN_FORMS + UNKNOWN_FORMS, 8)
            text = "\n".join([script.block(["PREFIX"], 1), *(form % CREATE for form in forms),
                              SECURITY])
            for _ in range(draws.randint(1, 12)):
                at = draws.randint(0, len(text))
                text = text[:at] + draws.choice(TOKENS) + text[at + draws.choice([0, 0, 1, 5]):]
            with self.subTest(seed=seed, text=text):
                self.check(script.files | {"scripts/main.sh": text})

    def test_endless_scripts(self):
        for text in ENDLESS:
            with self.subTest(text[:40]):
                self.check({"scripts/main.sh": text}, (2,))


if __name__ == "__main__":
    unittest.main()
