"""Tables of the forms in which Compose files name commands, databases and health checks."""

import json
import random
import shlex

from compose_test import ComposeCase, reporter
from harness import main
from starter_test import SLEEPER

TOOLS = {f"bin/{name}": SLEEPER for name in ("node", "ts-node", "nodemon", "python", "npx", "app")}
DOCKERFILE = {"Dockerfile": "FROM node\nWORKDIR /shop\nCOPY . ."}


class Forms(ComposeCase):
    def compose(self, services, files=None):
        self.write({"compose.yaml": json.dumps({"services": services}), **(files or {})})

    def test_a_build_tool_counts_only_as_a_command(self):
        draws = random.Random(0)
        commands = ["@", "@ run", "./@ run", "A='x y' @ run", "app && @ run", "app; exec @",
                    "npx @", "cd /shop\n@ run", "env A=1 /usr/bin/@ -j2", "./entrypoint.sh @ run"]
        arguments = ["app @", "app --mode @ now", "app --mode=@", "python app.py @ orders",
                     "app -c @", "app && app @", "app /data/@", "app-@", "exec app -v @"]
        services, builds = {}, set()
        for i, form in enumerate(commands * 2 + arguments * 3):
            text = form.replace("@", draws.choice(["make", "air", "reflex", "tsc", "gradle"]))
            services[f"p{i}"] = {"build": ".", "command": ["sh", "-c", text]}
            builds |= {f"p{i}"} if form in commands else set()
        self.compose(services, TOOLS | DOCKERFILE | {"app.py": ""})
        lines = self.odradek("test", "compose.yaml").stdout.splitlines()
        found = {line.split()[1].rstrip(":") for line in lines if "its command builds it" in line}
        self.assertEqual([services[name]["command"] for name in found ^ builds], [])

    def test_nodemon_cannot_hide_a_crash(self):
        cases: list = [
            ("nodemon", {}, "node index.js"),
            ("nodemon", {"nodemon.json": {"exec": "node a.js"}}, "node a.js"),
            ("nodemon", {"package.json": {"main": "a.js"}}, "node a.js"),
            ("npm run dev", {"package.json": {"scripts": {"dev": "nodemon"}, "nodemonConfig": {
                "exec": "ts-node a.ts", "env": {"MODE": "dev"}}}}, "ts-node a.ts"),
            ("npx nodemon -L --watch src -e js,json a.js --port 1", {}, "node a.js --port 1"),
            ("nodemon --inspect -r ./b.js a.js --delay 1", {}, "node --inspect -r ./b.js a.js"),
            ("nodemon a.js -- -L", {}, "node a.js -L"),
            ("nodemon a.ts", {}, "ts-node a.ts"),
            ("nodemon --exec 'python -u' a.py", {}, "python -u a.py"),
            ("nodemon a.js", {"nodemon.json": {"execMap": {}}}, "nodemon --exitcrash a.js"),
            ("sh -c 'app && nodemon a.js'", {}, "sh -c 'app && nodemon --exitcrash a.js'")]
        for i, (_, files, _) in enumerate(cases):
            sources = dict.fromkeys(["index.js", "a.js", "b.js", "a.ts", "a.py"], "") | DOCKERFILE
            sources |= {name: json.dumps(content) for name, content in files.items()}
            self.write({f"p{i}/{name}": text for name, text in sources.items()})
        self.compose({f"p{i}": {"build": f"p{i}", "command": case[0]}
                      for i, case in enumerate(cases)}, TOOLS)
        programs = self.start("compose.yaml", "--allow-programs")[0]["workloads"]
        self.assertEqual([shlex.join(one["command"]) for one in programs.values()],
                         [case[2] for case in cases])
        self.assertEqual(programs["p3"]["env"], {"MODE": "dev"})

    def test_a_health_check_keeps_its_query(self):
        paths = {"/up?deep=1&db=a,b": None, "?ready": "/?ready", "/up?a[]=x@y": "/up?a%5B%5D=x%40y",
                 "/-/up~1?at=%20#top": "/-/up~1?at=%20", "": "/"}
        forms = ["curl -f '@' || exit 1", 'wget -qO- "@"&&true', "python -c 'urlopen(\"@\", 1)'"]
        cases = [(form.replace("@", "http://localhost:8000" + path), expected or path)
                 for path, expected in paths.items() for form in forms]
        cases += [(r"curl localhost:8000/up?a=1\&b=2&&true", "/up?a=1&b=2")]
        self.compose({f"p{i}": {"image": "python", "command": "sleep 999",
                                "healthcheck": {"test": case[0]}} for i, case in enumerate(cases)})
        programs = self.start("compose.yaml", "--allow-programs")[0]["workloads"]
        self.assertEqual([one["readyPath"] for one in programs.values()],
                         [case[1] for case in cases])

    def test_two_signs_identify_a_database_with_an_unknown_image(self):
        kinds = {"mariadb": ("mysql", "MYSQL_DATABASE", 3306),
                 "redis": ("redis", "REDIS_ARGS", 6379),
                 "postgresql": ("postgres", "POSTGRES_DB", 5432),
                 "mongodb": ("mongo", "MONGO_INITDB_DATABASE", 27017)}
        services: dict = {}
        expected = []
        for kind, (word, variable, port) in kinds.items():
            name: dict = {"image": f"acme/{word}-small:8"}
            env: dict = {"environment": {variable: "shop"}}
            for i, (service, is_database) in enumerate([
                    (name | env, True), (name | {"expose": [port]}, True),
                    (env | {"ports": [f"1{port % 10000}:{port}"]}, True),
                    (name, False), (env, False), ({"ports": [port]}, False),
                    (name | env | {"ports": ["9187:9187"]}, False),
                    (env | {"ports": [port], "depends_on": [f"{kind}0"]}, False),
                    (env | {"image": f"acme/{word}-backup"}, False)]):
                services[f"{kind}{i}"] = {"image": "acme/store"} | service
                expected += [f"{kind}{i}: {kind}"] * is_database
        self.compose(services)
        lines = self.odradek("test", "compose.yaml", code=64).stdout.splitlines()
        self.assertEqual([line.split(None, 1)[1] for line in lines if line.startswith("  service")],
                         expected)

    def test_a_folder_of_the_host_does_not_hide_a_copy(self):
        outside, project = self.directory / "outside", self.directory / "project"
        for folder in outside, project / "conf":
            for copy in f"src {folder}", f"src/both src/own {folder}/", f"src {folder}/.":
                with self.subTest(copy):
                    host = {f"{folder}/both": "host", f"{folder}/other": "host"}
                    self.assertEqual(self.result_of(host | {
                        "compose.yaml": "services: { app: { build: project } }",
                        "project/src/both": "image", "project/src/own": "image",
                        "project/run": reporter(f"$(cd /; touch {folder}/new; echo $(ls {folder}) "
                                                f"$(cat {folder}/both {folder}/other))"),
                        "project/Dockerfile": f"FROM debian\nCOPY {copy}\nCOPY run /shop/\n"
                                              "CMD /shop/run"}), ["both new own imagehost"])
                    self.assertFalse((folder / "new").exists())


if __name__ == "__main__":
    main()
