"""Programs from a Compose file get the files, commands and variables of their containers.

tests/applications/compose_agreement.py compares the values with those of Compose itself.
"""

import json
import resource
import signal
import sys
from pathlib import Path

from harness import main
from starter_test import SLEEPER, StarterCase

sys.path.append(str(Path(__file__).resolve().parents[1] / "importer"))
from variable_chains import Chains

ONE_SERVICE = "services: { app: { build: . } }"
# Prints the jar that a JVM would run.
JAVA = '#!/bin/sh\nfor last; do :; done\ncat "${CLASSPATH:-$last}" >$RESULT; exec sleep 999\n'


def reporter(text):
    return f'#!/bin/sh\necho "{text}" >>$RESULT; exec sleep 999\n'


class ComposeCase(StarterCase):
    def result_of(self, files, *options):
        """Run the starter, and return the lines that the programs wrote to $RESULT."""
        self.write({"compose.yaml": ONE_SERVICE, ".results/lines": ""} | files)
        (self.directory / "starter.json").unlink(missing_ok=True)
        result = self.directory / ".results/lines"
        self.scenario, output = self.start("compose.yaml", *options, "--allow-programs",
                                           "--env", f"RESULT={result}")
        self.assertTrue(result.read_text(), output)
        return sorted(set(result.read_text().splitlines()))


class Layout(ComposeCase):
    def test_python_finds_the_modules_of_two_folders_and_absolute_paths(self):
        self.assertEqual(self.result_of({
            "Dockerfile": "FROM python\nWORKDIR /shop\nCOPY common common\nCOPY svc .\n"
                          "COPY a.conf /etc/\nCOPY lib /opt/shop\nENV URL_PATH=/shop "
                          'PYTHONPATH="${PYTHONPATH}:/opt/shop"\nCMD ["python", "-S", "main.py"]',
            ".dockerignore": "**/*.txt\n!svc/kept.txt", "svc/kept.txt": "", "svc/local.txt": "",
            "common/names.py": "", "lib/util.py": "", "a.conf": "set", "svc/main.py": """
import os, common.names, util
with open(os.environ["RESULT"], "w") as out:
    print(open("/etc/a.conf").read(), os.environ["URL_PATH"], *sorted(os.listdir()), file=out)"""}),
            ["set /shop common kept.txt main.py"])

    def test_each_form_of_a_spring_image_runs_the_jar_of_its_module(self):
        build = ("FROM maven AS b\nWORKDIR /src\nCOPY pom.xml .\nCOPY a/pom.xml a/\n"
                 "COPY b/pom.xml b/\nCOPY b/src b/src\nRUN mvn package\n")
        final = "FROM eclipse-temurin\nWORKDIR /shop\n"
        for text in (
                final + "COPY --from=b /src/b/target/*.jar x.jar\nCMD java $JAVA_OPTS -jar x.jar",
                final + "COPY --from=b /src/b/target/*.jar ./\nCMD java -jar /shop/*.jar",
                'CMD ["java", "-jar", "b/target/b-1.jar"]',
                "RUN cd b && mv target/*.jar /x.jar\n" + final +
                "COPY --from=b /x.jar .\nCMD java -jar /shop/x.jar",
                "RUN java -Djarmode=layertools -jar b/target/*.jar extract\n" + final +
                "COPY --from=b /src/application/ ./\nCMD java org.example.JarLauncher"):
            with self.subTest(text):
                self.assertEqual(self.result_of({
                    "Dockerfile": build + text, ".dockerignore": "**/target",
                    ".venv/bin/java": JAVA, "pom.xml": "", "a/pom.xml": "", "b/pom.xml": "",
                    "b/src/B.java": "", "a/target/a-1.jar": "a", "b/target/b-1.jar": "b",
                    "b/target/b-1-plain.jar": "plain"}), ["b"])

    def test_node_gets_the_ignored_results_of_its_build(self):
        self.assertEqual(self.result_of({
            "Dockerfile": "FROM node AS b\nWORKDIR /src\nCOPY . .\nRUN npm ci && npm run build\n"
                          "FROM node\nWORKDIR /shop\nCOPY package*.json ./\nRUN npm ci\n"
                          "COPY --from=b /src/dist ./lib\nCOPY patch node_modules/x/\n"
                          'CMD ["npm", "start"]',
            ".dockerignore": "dist\nnode_modules", "node_modules/x/index": "a", "patch": "b",
            "package.json": '{"dependencies": {}, "scripts": {"start": "sh lib/main.js"}}',
            "dist/main.js": reporter("$(cat node_modules/x/*)")}), ["ab"])
        self.assertFalse((self.directory / "node_modules/x/patch").exists())

    def test_two_go_programs_with_one_name_need_their_own_binaries(self):
        files = {"compose.yaml": json.dumps({"services": {
            name: {"build": {"context": ".", "args": [f"NAME={name}"]}} for name in "ab"}}),
            "Dockerfile": "FROM golang AS b\nARG NAME\nWORKDIR /src\nCOPY . .\n"
                          "RUN go build -o main ./cmd/$NAME\nFROM alpine\nWORKDIR /root/\n"
                          'COPY --from=b /src/main .\nCMD ["./main"]', "main": SLEEPER}
        self.write(files)
        self.assertIn("`go build -o bin/b ./cmd/b`", self.odradek("test", "compose.yaml").stdout)
        self.assertEqual(self.result_of(files | {f"bin/{name}": reporter(name) for name in "ab"}),
                         ["a", "b"])

    def test_cp_keeps_the_name_of_a_folder_only_within_another(self):
        self.assertEqual(self.result_of({
            "s/in/x": "", "run": reporter("$(echo $(find . -name x | sort))"),
            "Dockerfile": "FROM debian\nCOPY s /s\nWORKDIR /shop\nCOPY run .\nCMD ./run\n"
                          "RUN mkdir a b c d e f g && cp -r /s a && cp -r /s/. b/ && cp -r /s/* c\n"
                          "RUN cp -r /s/i* d && cp -rT /s e && cp -rt f /s && cp -r /s new\n"
                          "RUN rm -r g && mv /s g"}),
            ["./a/s/in/x ./b/in/x ./c/in/x ./d/in/x ./e/in/x ./f/s/in/x ./g/in/x ./new/in/x"])

    def test_a_lower_case_dockerfile_counts_and_a_given_command_needs_none(self):
        self.assertEqual(self.result_of({"run": reporter("a")}, "--program", "app=./run"), ["a"])
        self.assertEqual(self.result_of({
            "run": reporter("$A"), "dockerfile": "FROM debian\nENV A=set\nWORKDIR /shop\n"
                                                 "COPY run .\nCMD ./run"}), ["set"])

    def test_a_volume_is_shared(self):
        self.assertEqual(self.result_of({"run": reporter("$(sleep 5; ls /in)"), "compose.yaml": """
services:
  a: { image: python, volumes: ["files:/out"], command: touch /out/x }
  b: { image: python, volumes: ["files:/in", ".:/shop"], working_dir: /shop, command: ./run }"""}),
            ["x"])

    def test_a_moved_scenario_repeats_from_another_directory(self):
        self.write({"compose.yaml": ONE_SERVICE, "plain": SLEEPER,
                    "Dockerfile": "FROM debian\nWORKDIR /shop\nCOPY run .\nCMD /shop/run /shop/run",
                    "run": '#!/bin/sh -e\ntest -f "$1"; mkdir state; echo $0 $PATH; pwd -P; ls -l\n'
                           "exec sleep 999"})
        scenario, _ = self.start(self.directory / "compose.yaml", "--allow-programs",
                                 "--program", "other=./plain")
        scenario.pop("chaos", None)
        scenario |= {"timeline": [], "run": {"duration": "1s"}}
        self.write({"moved/starter.json": json.dumps(scenario)})
        for name in "run", "plain":
            (self.directory / name).rename(self.directory / "moved" / name)
        done = self.odradek("test", "moved/starter.json", "--allow-programs", "--seed", 1,
                            "--check-determinism", "--format", "json")
        run, = json.loads(done.stdout)["results"]
        self.assertEqual((run["violations"], run["repeat"]), ([], "exact"))
        self.assertIn(" state", next(self.directory.glob("out/**/app-0.log")).read_text())


class Mounts(ComposeCase):
    def seen_before_writing(self, folders, dockerfile="", files=None, **service):
        """Return the text of the file `x` in each folder, which the program then overwrites."""
        originals = {f"{name}/x": "host" for name in (
            "src/a", "src/b", "src/c", "src/d", "src/d/.state", "src/node_modules", "outside")}
        seen = self.result_of(originals | (files or {}) | {
            "seed/out/x": "image", "Dockerfile": f"FROM debian\nWORKDIR /shop\n{dockerfile}",
            "src/run": "#!/bin/sh\nfor f; do s=$s,$(cat $f/x); echo new >$f/x; done\n"
                       "echo $s >>$RESULT; exec sleep 999",
            "compose.yaml": json.dumps({"services": {"app": {
                "build": ".", "command": ["./run", *folders], **service}}})})
        for name, text in (originals | {"seed/out/x": "image"}).items():
            self.assertEqual((self.directory / name).read_text(), text, name)
        return seen[0].split(",")[1:]

    def test_a_volume_below_a_bind_mount_has_the_files_of_the_image(self):
        self.assertEqual(self.seen_before_writing(
            ["a/out", "a", "b/out", "b", "c", "d", "node_modules"],
            "COPY seed a\nCOPY seed b\nCOPY seed/out d\nVOLUME /shop/c", tmpfs="/shop/d:size=1m",
            volumes=["named:/shop/a", "/shop/b", "/shop/node_modules", "./src:/shop"]),
            ["image", "", "image", "", "", "", "host"])

    def test_a_read_only_mount_is_a_copy(self):
        self.assertEqual(self.seen_before_writing(["a", "d/.state", "/shop-data"], volumes=[
            "./src:/shop", "./src/a/x:/shop/a/x:ro", "./src/d:/shop/d:z,ro",
            {"type": "bind", "source": "outside", "target": "/shop-data", "read_only": True}]),
            ["host"] * 3)

    def test_a_mount_with_an_unset_variable_is_empty(self):
        self.assertEqual(self.seen_before_writing(
            ["a", "b", "c"], files={".env": "INDIRECT=./outside/${THIRD}"},
            volumes=["./src:/shop", f"${{FIRST}}{self.directory}/outside:/shop/a",
                     "${SECOND}:/shop/b:ro", "${INDIRECT}:/shop/c"]), [""] * 3)
        for name in "FIRST", "SECOND", "THIRD":
            self.assertIn(name, str(self.scenario["_remarks"]))

    def test_a_volume_hides_a_folder_of_the_host(self):
        folder = str(self.directory / "outside")
        self.assertEqual(self.seen_before_writing([folder], volumes=["./src:/shop", folder]), [""])

    def test_real_time_translates_the_arguments(self):
        self.write({"data/x": "host", "run": '#!/bin/sh\ncat $1 >$RESULT; echo new >$1'})
        file = self.write_scenario({
            "version": 1, "run": {"duration": "1s"}, "cluster": {"brokers": {"count": 1}},
            "workloads": {"app": {"type": "program", "command": ["/shop/run", "/in/x"], "image": {
                "workdir": "/shop", "copy": ["run:/shop/"], "mount": ["data:/in:ro"]}}}})
        done = self.odradek("test", file, "--real-time", "--allow-programs", "--seed", 1,
                            "--env", f"RESULT={self.directory}/seen")
        self.assertIn(done.returncode, (0, 2), done)
        for name in "seen", "data/x":
            self.assertEqual((self.directory / name).read_text(), "host")


class Values(ComposeCase):
    def test_the_shell_expands_a_command_with_the_variables_of_the_container(self):
        self.assertEqual(self.result_of({
            "compose.yaml": "services: { app: { build: ., env_file: a, environment: [FIXED] } }",
            "a": "MODE=hasty\n2FA=1\nBARE\n", "run": reporter("$* ${FIXED-unset} $A|$B|$C|$D"),
            "Dockerfile": "ARG G=1 H=2\nFROM debian\nARG H NONE\nCOPY run .\n"
                          "ENV A=$G$H$NONE B='$H' \\\n  C=\"a\\\nb\\$\"\nENV D \"x\" ${A:+y}\n"
                          "CMD ./run ${MODE:-careful}"}), ["hasty unset 2|$H|ab$|x y"])

    def test_later_files_are_merged(self):
        self.result_of({"Dockerfile": "FROM debian\nCOPY run .\nCMD ./run", "run": reporter("up"),
                        "empty.yaml": "# Nothing yet", "compose.yaml": """
services:
  a: { build: ., networks: { default: { aliases: [both] } } }
  b: { build: ., networks: { default: { aliases: [both] } } }
  c: { build: ., depends_on: [a], environment: [X=1] }
  off: { build: ., deploy: { replicas: 0 } }""", "dev.yaml": """
services: { c: { depends_on: { b: { condition: service_started } }, environment: { X: 2 } } }"""},
                       "empty.yaml", "dev.yaml")
        programs = self.scenario["workloads"]
        self.assertEqual([one.get("aliases") for one in programs.values()], [["both"], None, None])
        self.assertEqual((programs["c"]["dependsOn"], programs["c"]["env"]),
                         (["a", "b"], {"X": "2"}))

    def test_an_unset_variable_in_an_env_file_is_named(self):
        self.write({"compose.yaml": "services: { a: { image: python, env_file: a, command: env } }",
                    "a": "A=${ABSENT}\nB=${OPTIONAL:-1}"})
        remarks = str(self.start("compose.yaml", "--allow-programs")[0]["_remarks"])
        self.assertEqual(("ABSENT" in remarks, "OPTIONAL" in remarks), (True, False))
        done = self.odradek("test", "starter.json", "--allow-programs", "--seed", 1)
        self.assertEqual(done.stderr.count("--env ABSENT"), 1)

    def test_an_extended_file_keeps_its_includes(self):
        self.write({"compose.yaml": "services: { a: { extends: { file: b.yaml, service: b } } }",
                    "b.yaml": "include: [c.yaml]\nservices: { b: { image: python, command: env } }",
                    "c.yaml": "services: { c: { image: python, command: env } }"})
        scenario, _ = self.start("compose.yaml", "b.yaml", "--allow-programs")
        self.assertEqual(sorted(scenario["workloads"]), ["a", "b", "c"])

    def test_only_the_server_in_a_script_gives_a_database_its_port(self):
        for script, is_invalid in (("mkdir -p /run/postgres && postgres", False),
                                   ("postgres -p 5440 & psql -U postgres -p x", False),
                                   ("cd /; exec gosu postgres postgres \\\n -p x", True)):
            self.write({"compose.yaml": json.dumps({"services": {
                "db": {"image": "postgres", "command": ["bash", "-c", script]},
                "app": {"image": "python", "command": "env"}}})})
            done = self.odradek("test", "compose.yaml")
            self.assertEqual(done.returncode == 65, is_invalid, done)

    def test_generated_variables_pass_through_arg_and_env(self):
        """A value of .env is deferred, and so is a secret in a build argument."""
        names = ("X_A", "X_B", "A_PASSWORD", "B_PASSWORD")
        for first_seed in range(0, 30, 10):
            project: dict = {}
            files = {".env": "\n".join(Chains(first_seed, names).define({}, project)),
                     "show": reporter("$HOSTNAME $X_RESULT")}
            services, expected = {}, []
            for i in range(10):
                chains = Chains(first_seed + i + 100, names)
                given = {name: chains.value(project) for name in chains.draws.sample(names, 2)}
                scope = dict(given)
                lines = [f"ARG {name}" for name in given]
                lines += [f"ARG {line}" for line in chains.define({}, scope, ("X_C", "X_D"))]
                lines += [f"ENV {line}" for line in chains.define({}, scope)]
                value = chains.number(scope)
                files[f"p{i}.Dockerfile"] = "\n".join([
                    "FROM debian", "COPY show /app/", *lines, f"ENV X_RESULT={value.written}",
                    'CMD ["/app/show"]'])
                services[f"p{i}"] = {"build": {
                    "context": ".", "dockerfile": f"p{i}.Dockerfile",
                    "args": {name: one.written for name, one in given.items()}}}
                expected.append(f"p{i}-0 {value.text}")
            files["compose.yaml"] = json.dumps({"services": services})
            self.assertEqual(self.result_of(files), expected, files)

    def test_a_secret_selects_no_default_in_a_script(self):
        self.write({"compose.yaml": json.dumps({"services": {"app": {
            "image": "python", "command": "sleep 999", "environment": {"A_TOKEN": "sesame"},
            "healthcheck": {"test": "curl localhost:8000/up?a=$${A_TOKEN:-unused}"}}}})})
        scenario, _ = self.start("compose.yaml", "--allow-programs")
        self.assertNotRegex(scenario["workloads"]["app"]["readyPath"], "unused|sesame")

    def test_unsupported_forms_are_errors(self):
        for line, code in (("ENV A=${B%x}", 65), ("ENV A=${B:?}", 65), ("ENV A=${B:-{x}", 65),
                           ("ENV A=${B:=x}", 65), ("COPY --parents a /", 74)):
            self.write({"compose.yaml": ONE_SERVICE, "Dockerfile": f"FROM x\n{line}\nCMD true"})
            self.assertEqual(self.odradek("test", "compose.yaml").returncode, code, line)

    def test_a_scenario_that_cannot_be_written_leaves_no_file(self):
        def limit_files():
            signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
            resource.setrlimit(resource.RLIMIT_FSIZE, (200_000, 200_000))

        unused = {f"s{i}" + "x" * 500: {"image": "grafana"} for i in range(500)}
        self.write({"compose.yaml": json.dumps({"services": unused})})
        done = self.odradek("test", "compose.yaml", "--", "true", preexec_fn=limit_files)
        self.assertIn("starter.json", done.stderr)
        self.assertEqual((done.returncode, [*self.directory.glob("starter*")]), (74, []))


if __name__ == "__main__":
    main()
