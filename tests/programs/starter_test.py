"""Tests the starter, which is `odradek test` without a scenario.

It reads a repository, traces an example input through the programs, and writes a scenario.
"""

import base64
import json
import os
import random
import shlex
import sys
import urllib.parse
import venv

from harness import ProgramTest, fixture, main
from launcher import case_sample

load_tests = case_sample
MUTATIONS = int(os.environ.get("ODRADEK_MUTATIONS", "40"))
ORDER = """curl -sX POST 'http://localhost:8000/carts/{cartId}/orders' \\
    -H "Idempotency-Key: 1" --json '{"productId": 1, "customer": "ada"}'"""
STEPS = ["--login", "curl -XPOST localhost:8000/login", "--request", "curl localhost:8000/carts",
         "--request", ORDER]
SLEEPER = "#!/bin/sh\nexec sleep 999\n"
REPOSITORY = {
    "compose.yaml": """
include: [kafka.yaml]
services:
  api:
    build: { context: api, target: final, args: { NAME: server } }
    container_name: shop-api
    env_file: api/settings.env
    environment: ["URL=db://me:${DB_PASSWORD}@db", "LEVEL=${LEVEL:-info}"]
    depends_on: { migrate: { condition: service_completed_successfully } }
    ports: ["127.0.0.1:80:8000"]
    mem_limit: 1g
  migrate: { image: python:3, volumes: ["./api:/code"], command: "cat /code/docker.conf" }
  web: { build: web, restart: "no" }
  grafana: { image: grafana/grafana }
""",
    "kafka.yaml": """
services:
  events:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@events:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://events:7000
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
  topics: { image: apache/kafka:4.1.0, volumes: ["./topics.sh:/t.sh"], command: sh /t.sh }
""",
    "topics.sh": "kafka-topics.sh --create --topic orders --partitions 5 --replication-factor 1",
    ".env": "DB_PASSWORD=first-canary\n",
    "api/settings.env": "API_SECRET='second-canary'\n",
    "api/docker.conf": "",
    "api/Dockerfile": """
FROM golang:1 AS build
ARG NAME
WORKDIR /src
COPY . .
RUN go build \\
    # A comment
    -o /out/${NAME} ./cmd
RUN <<END
FROM a here-document
END
FROM scratch AS final
ENV MODE="two words" API_SECRET=overridden
COPY --from=build /out/server /usr/bin/
COPY docker.conf /etc/app.conf
ENTRYPOINT ["tini", "--", "server"]
CMD ["--config=/etc/app.conf"]
FROM final AS debug
CMD wrong
""",
    "web/Dockerfile": "FROM node:22\nWORKDIR /app\nCOPY . .\nRUN npm run build\nCMD npm start\n",
    "web/package.json": '{"scripts": {"start": "MODE=fast sh dist/main.sh"}}',
}
BUILT = {"api/bin/server": SLEEPER, "web/dist/main.sh": SLEEPER}


def remove_faults(scenario):
    del scenario["chaos"], scenario["timeline"]
    scenario["run"]["duration"] = "30s"


class StarterCase(ProgramTest):
    def write(self, files):
        for name, text in files.items():
            file = self.directory / name
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text)
            file.chmod(0o755)

    def start(self, *arguments, file="starter.json"):
        """Return the scenario, and the output as one line."""
        done = self.odradek("test", *arguments)
        self.assertEqual(done.returncode, 2, done)
        return json.loads((self.directory / file).read_text()), " ".join(done.stdout.split())


class Repository(StarterCase):
    def test_containers_become_programs_of_the_host(self):
        self.write(REPOSITORY | BUILT)
        scenario, output = self.start("compose.yaml", "--allow-programs")
        images = [one.pop("image") for one in scenario["workloads"].values()]
        self.assertEqual(images[0]["copy"],
                         ["bin/server:/usr/bin/server:built", "docker.conf:/etc/app.conf"])
        self.assertEqual(scenario["workloads"], {
            "api": {"type": "program", "command": ["server", "--config=/etc/app.conf"],
                    "cwd": "api", "envFile": ["api/settings.env"], "onFailure": "restart",
                    "env": {"LEVEL": "info", "MODE": "two words",
                            "URL": "db://me:{env:DB_PASSWORD}@db"},
                    "aliases": ["shop-api"], "dependsOn": ["migrate"]},
            "migrate": {"type": "program", "command": ["cat", "/code/docker.conf"], "cwd": ".",
                        "runsOnce": True},
            "web": {"type": "program", "command": ["sh", "dist/main.sh"], "cwd": "web",
                    "env": {"MODE": "fast"}}})
        self.assertEqual(scenario["topics"], {"orders": {"partitions": 5, "replicationFactor": 3}})
        self.assertEqual(scenario["cluster"]["config"], {
            "default.replication.factor": 3, "min.insync.replicas": 2,
            "auto.create.topics.enable": "false"})
        self.assertIn("events:7000", scenario["application"]["brokerAliases"])
        for remark in ("grafana", "services.api.mem_limit", "3 brokers here instead of 1"):
            self.assertIn(remark, output)

    def test_missing_builds_are_named_and_nothing_runs_without_permission(self):
        self.write(REPOSITORY)
        done = self.odradek("test", "compose.yaml", "--allow-programs")
        self.assertEqual(done.returncode, 74, done)
        self.assertIn("api/bin/server is missing; its Dockerfile runs "
                      "`go build -o bin/server ./cmd` in api", done.stdout)
        self.assertRegex(done.stdout, "web/dist/main.sh is missing.*`npm run build` in web")
        done = self.odradek("test", "compose.yaml", "--without", "web", "--program", "api=touch x")
        self.assertEqual(done.returncode, 64, done)
        self.assertIn("--allow-programs", done.stderr)
        self.assertEqual([*self.directory.rglob("x"), *self.directory.glob("starter*")], [])

    def test_a_binary_with_its_folders_name_and_a_tool_in_a_venv_are_found(self):
        self.write({"compose.yaml": "services: { api: { build: api } }", "api/api": SLEEPER,
                    "api/Dockerfile": 'FROM golang\nCOPY . /app\nCMD ["/app/api"]',
                    ".venv/bin/celery": SLEEPER})
        scenario, _ = self.start("compose.yaml", "--allow-programs", "--program", "jobs=celery")
        self.assertEqual([one["command"] for one in scenario["workloads"].values()],
                         [["/app/api"], ["./.venv/bin/celery"]])

    def test_an_added_program_runs_beside_its_files_and_is_restarted(self):
        self.write({"deploy/compose.yaml": "services: { ui: { image: grafana } }",
                    "deploy/broker/Dockerfile": "FROM apache/kafka\nCMD kafka-server-start.sh",
                    **{f"{name}/run": SLEEPER for name in "abc"}})
        scenario, _ = self.start("deploy/compose.yaml", "--allow-programs", "--program=a=./run",
                                 "--program=b=b/run", "--program=c=cd c && exec ./run")
        self.assertEqual([(one.get("cwd"), one["onFailure"])
                          for one in scenario["workloads"].values()],
                         [("a", "restart"), (".", "restart"), (".", "restart")])

    def test_a_shared_env_file_makes_no_second_broker(self):
        self.write({".env": "KAFKA_NODE_ID=1\nKAFKA_PROCESS_ROLES=broker,controller\n"
                            "KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka:9093", "compose.yaml": """
services:
  kafka: { image: "apache/kafka:4.1.0", env_file: .env }
  app: { image: python, command: sleep 999, env_file: .env, restart: always }"""})
        scenario, _ = self.start("compose.yaml", "--allow-programs")
        self.assertEqual(scenario["run"]["kafka"], "4.1")
        self.assertEqual(scenario["workloads"]["app"]["onFailure"], "always-restart")

    def test_reloaders_are_removed(self):
        commands = {"nodemon -L a.js": "node a.js", "node --watch a.js": "node a.js",
                    "uvicorn a:app --reload": "uvicorn a:app",
                    "python manage.py runserver": "python manage.py runserver --noreload"}
        services = {f"p{i}": {"build": ".", "command": text} for i, text in enumerate(commands)}
        self.write({"compose.yaml": json.dumps({"services": services}), "a.js": "", "manage.py": "",
                    "Dockerfile": "FROM debian\nWORKDIR /app\nCOPY . .",
                    **{f"bin/{name}": SLEEPER for name in ("node", "uvicorn", "python")}})
        scenario, _ = self.start("compose.yaml", "--allow-programs")
        self.assertEqual([" ".join(one["command"]) for one in scenario["workloads"].values()],
                         [*commands.values()])

    def test_scripts_and_commands_find_the_tools_of_a_venv(self):
        self.write({".venv/bin/own-tool": '#!/bin/sh\necho "found $1"',
                    "start.sh": '#!/bin/sh\nown-tool "$1"'})
        _, output = self.start("--program", "a=true && own-tool a", "--program", "b=./start.sh b",
                               "--", "own-tool", "c")
        self.assertIn("| found c", output)
        self.assertIn("--error-paths --keep-going --allow-programs -- ./.venv/bin/own-tool c",
                      output)
        self.assertIn("| found a", output)
        self.assertIn("| found b", output)

    def test_packages_without_bytecode_are_compiled_once(self):
        venv.create(self.directory / ".venv", symlinks=True)
        packages, = self.directory.glob(".venv/lib/python*/site-packages")
        self.write({packages / "shop/__init__.py": "", packages / "shop/invalid.py": "("})
        for is_first in True, False:
            done = self.odradek("test", "--program", "app=python -c 'import shop'")
            self.assertEqual((done.returncode, "compiling" in done.stderr), (2, is_first), done)
            self.assertEqual(len([*packages.rglob("__init__.*.pyc")]), 1)

    def test_secrets_reach_the_program_but_no_output(self):
        self.write(REPOSITORY)
        self.write({"api/check": '[ "$URL $API_SECRET" = "db://me:first-canary@db second-canary" ]'
                                 ' && exec "$@"'})
        command = shlex.join(["sh", "check", *fixture("small_shop", "placed")])
        scenario, output = self.start(
            "compose.yaml", "--allow-programs", "--without", "web", "--program",
            f"api={command}", *[s.replace("customer", "id") for s in STEPS])
        remove_faults(scenario)
        done = self.odradek("test", self.write_scenario(scenario), "--allow-programs",
                            "--report", "html=starter.html")
        self.assertEqual(done.returncode, 0, done)
        files = [*self.directory.glob("starter.*"), *self.directory.glob("out/**/*")]
        saved = b"".join(file.read_bytes() for file in files if file.is_file())
        self.assertTrue(b"('API_SECRET', '********')" in saved)
        self.assertFalse(b"canary" in saved + (output + done.stdout + done.stderr).encode())


class Example(StarterCase):
    def test_only_flows_that_hold_are_kept(self):
        shop = fixture("small_shop", "placed", "some", "early", "counted")
        scenario, output = self.start(*STEPS, "--", *shop)
        self.assertEqual(scenario["application"]["flows"], [{
            "name": "order", "description": "to topic placed",
            "input": {"http": "caller", "id": "json:/customer"},
            "output": {"topic": "placed", "id": "json:/customer",
                       "filter": {"json:/type": ["order"]}}}])
        order = scenario["workloads"]["caller"]["steps"][1]
        self.assertEqual(order["body"], {"productId": 1, "customer": "ada{id}"})
        self.assertEqual(order["headers"]["idempotency-key"], "{uuid}")
        self.assertIn("topic counted has no flow: its json:/sequence equals", output)
        self.assertIn("15 of 30 inputs reached the topic some", output)
        self.assertLessEqual({"unchecked:some", "unchecked:early"}, set(scenario["tags"]))
        self.assertIn("topic early does not hold without faults", output)

    def test_the_parameter_of_a_query_that_is_published_gets_marked(self):
        scenario, _ = self.start("--request", "curl 'localhost:8000/notes?size=1&lang=en&text=hi'",
                                 "--", *fixture("small_shop", "orders"))
        self.assertEqual(scenario["workloads"]["caller"]["path"],
                         "/notes?size=1&lang=en&text={uuid}")
        flow, = scenario["application"]["flows"]
        self.assertEqual(flow["output"], {"topic": "orders", "id": "value"})

    def test_a_consumer_is_checked_only_by_a_flow_to_its_own_output(self):
        programs = {"api": fixture("small_shop", "orders")}
        for topic, value in ("bills", "value"), ("mails", "b'sent'"):
            programs[topic] = fixture(
                "small_worker", f"kafka.produce('{topic}', 0, [(None, {value})])", topic)
        scenario, output = self.start(
            "--request", "curl 'localhost:8000/notes?text={uuid}'",
            *(f"--program={name}={shlex.join(words)}" for name, words in programs.items()))
        self.assertEqual(len(scenario["application"]["flows"]), 2)
        self.assertIn("No flow checks the processing in mails, because", output)
        remove_faults(scenario)
        done = self.odradek("test", self.write_scenario(scenario), "--allow-programs")
        self.assertIn("PASS  but losses in mails were NOT CHECKED", done.stdout)

    def test_a_rejected_request_shows_its_response(self):
        scenario, output = self.start("--request", "curl localhost:8000/carts", "--",
                                      *fixture("small_shop"))
        self.assertIn('GET /carts got HTTP 401: {"error": "log in first"}', output)
        self.assertNotIn("application", scenario)

    def test_a_failing_program_shows_its_output_and_no_file_is_overwritten(self):
        self.write({"starter.json": "mine"})
        _, output = self.start("--", "sh", "-c", "echo no $0; exit 3", "config",
                               file="starter-2.json")
        self.assertIn("status 3. Its last lines: | no config", output)
        self.assertEqual((self.directory / "starter.json").read_text(), "mine")
        self.assertEqual(self.odradek("validate", "starter-2.json").returncode, 0)

    def test_an_error_before_a_long_shutdown_is_shown_without_colours(self):
        _, output = self.start("--", "sh", "-c", r"printf '\33[31merror\33[m: x\n'; seq 30; exit 1")
        self.assertIn("| error: x | ... | 19 | 20", output)

    def test_files_that_outlive_a_run_are_named(self):
        self.write({"data/stock": "", "package.json": ""})
        _, output = self.start("--", "sh", "-c", "echo $npm_config_logs_dir | tee data/stock x.log")
        self.assertIn("during the probes: data/stock. If", output)
        self.assertIn("| /odradek/tmp/app-0", output)

    def test_a_rejected_kafka_request_is_explained(self):
        _, output = self.start("--", *fixture("snippet", "kafka.socket.send(b'GET ')"))
        self.assertRegex(output, "a broker rejected a request of app: .*an HTTP request")

    def test_no_shell_reads_the_request(self):
        for end in ("; touch x", "| tee x", "> x", "-d `touch x`", '-d "$(touch x)"', "-K x", "'"):
            done = self.odradek("test", "--request", f"curl localhost:8000 {end}", "--", "true")
            self.assertEqual(done.returncode, 65, done)
        scenario, _ = self.start("--request", """curl localhost:8000 -o x -d '["$(touch x)"]'""",
                                 "--", *fixture("small_shop"))
        self.assertEqual(scenario["workloads"]["caller"]["body"], ["$(touch x)"])
        self.assertEqual(os.listdir(self.directory), ["starter.json"])


class Outputs(StarterCase):
    def flows(self, *worker):
        self.scenario, self.output = self.start("--record", 'orders={"id": "a"}', "--",
                                                *fixture("small_worker", *worker))
        return self.scenario["application"]["flows"]

    def test_a_consumer_without_a_store_gets_its_last_line_before_the_commit(self):
        flow, = self.flows("for step in 'read', 'billed', 'committed':"
                           " print('[worker-1] partition 0:', step, key.decode(), 'in', 3, 'ms')")
        self.assertEqual(flow["output"], {"line": "billed {id} in"})

    def test_an_endless_generator_supplies_the_example_and_the_partition_count(self):
        generator = fixture("snippet", """from small_client import SmallClient
kafka = SmallClient()
kafka.call(kafka.bootstrap[0], "CreateTopics", 4,
           topics=[dict(name="orders", num_partitions=2, replication_factor=1)])
while True:
    kafka.produce("orders", 0, [(None, b'{"text": "hi"}')] * 600)""")
        worker = fixture("small_worker", "print('stored', value.decode())")
        scenario, _ = self.start("--program=generator=" + shlex.join(generator), "--", *worker)
        self.assertEqual(scenario["topics"]["orders"], {"partitions": 2, "replicationFactor": 3})
        self.assertEqual(scenario["tags"], ["unchecked:generator"])
        self.assertEqual(scenario["application"]["flows"][0]["input"]["id"], "json:/text")

    def test_the_starter_waits_for_a_slow_consumer(self):
        flow, = self.flows("import time; time.sleep(3); kafka.produce('bills', 0, [(key, value)])",
                           "bills")
        self.assertEqual(flow["output"]["topic"], "bills")

    def test_protobuf_messages_are_chosen_by_their_fields_and_names(self):
        self.write({"proto/shop.proto": """syntax = "proto3";
message Bill { int32 other = 7; }
message Refund { Order refunded = 1; }
message BillSent { Order order = 1; }
message Order { string id = 1; }"""})
        flow, = self.flows("kafka.produce('bills', 0, [(None, bytes([10, len(value)]) + value)])",
                           "bills")
        self.assertEqual(flow["output"], {"topic": "bills", "id": "json:/order/id"})
        self.assertEqual({name: one["message"] for name, one in self.scenario["schemas"].items()},
                         {"orders-value": "Order", "bills-value": "BillSent"})


class Secrets(StarterCase):
    SERVER = """
import base64, json, socket, urllib.parse
long, short, word = (line.split("=")[1].strip("'") for line in open(".env").read().split())
print(short, "PIN_PASSWORD=" + word, "a plain", word, urllib.parse.quote(long), long.encode().hex(),
      *(base64.b64encode((start + long).encode()) for start in ("", "a", "ab")))
listener = socket.create_server(("127.0.0.1", 8000))
while True:
    with listener.accept()[0] as connection:
        head, body = connection.recv(9999).decode().split("\\r\\n\\r\\n")
        assert json.loads(body) == [long, "x"] and f"Length: {len(body)}" in head, body
        assert f"/?k={short}&" in head and base64.b64encode(b"me:fig").decode() in head, head
        connection.sendall(f"HTTP/1.1 400 X\\r\\n\\r\\n{body} {short}".encode())"""

    def setUp(self):
        super().setUp()
        self.write({".env": "API_KEY='long\"canary'\nJWT_SECRET=c4nary\nPIN_PASSWORD=fig\n",
                    "server.py": self.SERVER, "body.json": json.dumps(['long"canary', "x"])})

    def test_short_typed_and_encoded_secrets_are_not_saved(self):
        command = ["--", sys.executable, "-S", "server.py"]
        scenario, output = self.start(
            "--request", "curl 'localhost:8000?k=c4nary&' -u me:fig --json @body.json", *command)
        self.assertIn("got HTTP 400", output)
        self.assertEqual(scenario["workloads"]["caller"]["body"], ["${API_KEY}", "x"])
        remove_faults(scenario)
        done = self.odradek("test", self.write_scenario(scenario), *command)
        files = [*self.directory.glob("starter.*"), *self.directory.glob("out/**/*")]
        saved = b"".join(file.read_bytes() for file in files if file.is_file())
        saved += (output + done.stdout + done.stderr).encode()
        self.assertTrue(b"a plain fig" in saved)
        for form in (b"canary", b"c4nary", b"=fig", b"canary".hex().encode(),
                     *map(base64.b64encode, (b"me:fig", b"canary", b'"canar', b'g"cana'))):
            self.assertFalse(form in saved, form)

    def test_a_secret_in_a_record_gets_a_warning(self):
        worker = fixture("small_worker", "kafka.produce('x', 0, [(key, b'c4' + b'nary')])", "x")
        _, output = self.start("--record", "orders={}", "--", *worker)
        self.assertIn("JWT_SECRET is in the topic x", output)
        _, output = self.start("--record", "orders=@body.json", "--", "sleep", "999")
        self.assertIn("API_KEY is in the topic orders", output)


def mutated(data, draws, pieces):
    for _ in range(draws.randint(1, 3)):
        at, source = draws.randrange(len(data) + 1), draws.randrange(len(data) + 1)
        piece = draws.choice([data[:0], data[source:source + 20], draws.choice(pieces)])
        data = data[:at] + piece + data[at + draws.choice([0, 1, 1, 8]):]
    return data


class Fuzzing(StarterCase):
    """ODRADEK_MUTATIONS sets the number of inputs. No damaged command is started."""

    def test_damaged_repositories_and_requests_get_an_ordinary_error(self):
        pieces = [*"\"'\\\n ${}[]:=-/.*é", "${", "[]", "--from=0 ", "\nFROM x\n", "9" * 30]
        whole = REPOSITORY | {"request": ORDER, "compose.override.yaml": """
services:
  db: { image: postgres, ports: ["5433:5432"], command: -p 5432 -c a=b,
        volumes: ["./topics.sh:/docker-entrypoint-initdb.d/1.sh"], env_file: .env }
  web: { healthcheck: { test: [CMD, curl, "http://localhost:80/up"] }, deploy: { replicas: 2 } }"""}
        for seed in range(MUTATIONS):
            draws = random.Random(seed)
            name = draws.choice([*whole, *["api/Dockerfile", "request", "compose.yaml"] * 3])
            files = whole | BUILT | {name: mutated(whole[name], draws, pieces)}
            self.write(files)
            done = self.odradek("test", "compose.yaml", "--request=" + files["request"])
            self.assertIn(done.returncode, (64, 65, 74), (seed, files[name], done))
            self.assertNotIn("canary", done.stdout + done.stderr, seed)

    def test_damaged_commands_and_env_files_get_an_ordinary_error(self):
        pieces = [*"\"'\\\n ${}[]:=-/.*#&;é\0", "${", " -- ", "sh -c ", "exec ", "npm run "]
        commands = ["A=1 exec dumb-init -- nodemon -L a.js", "npm run dev", "./start.sh",
                    '["sh", "-c", "java $JAVA_OPTS -jar /app/*.jar"]', "uvicorn a:b --reload",
                    "./wait-for-it.sh db:1 -- python manage.py runserver", "node --watch a.js"]
        env = ('export A="x\\n${B:-y}" # z\nURL=db://me:first-canary@db\nB=\'two\nlines\'\n'
               "DSN=user=me;password=second-canary\n")
        self.write({"compose.yaml": "services: { a: { build: ., env_file: .env } }", "a.js": "",
                    "start.sh": "", "manage.py": "", "a.jar": "", ".venv/bin/uvicorn": ""})
        for seed in range(MUTATIONS):
            draws = random.Random(seed)
            texts = [draws.choice(commands), draws.choice(commands), env]
            texts[seed % 3] = mutated(texts[seed % 3], draws, pieces)
            start = "npm run dev" if seed % 3 == 1 else texts[0]
            self.write({"Dockerfile": f"FROM node\nWORKDIR /app\nCOPY . .\nCMD {start}",
                        "package.json": json.dumps({"scripts": {"dev": texts[1]}}),
                        ".env": texts[2]})
            done = self.odradek("test", "compose.yaml")
            self.assertIn(done.returncode, (64, 65, 74), (seed, texts, done))
            self.assertNotIn("canary", done.stdout + done.stderr, seed)

    def test_damaged_examples_are_marked_or_refused(self):
        pieces = [*'"\\{}[]$=&%/~@é\x01\udcff', "{id}", "${API_KEY}", "\\u0001", "9" * 30]
        bodies = ['{"id": 1, "email": "a@b", "a/~": [{"orderId": "7", "text": "x y"}]}',
                  "name=a&key=long-canary&b=%20c", '"text"']
        self.write({".env": "API_KEY=long-canary"})
        for seed in range(MUTATIONS // 10):
            draws = random.Random(seed)
            text = mutated(draws.choice(bodies), draws, pieces)
            example = draws.choice([
                "--record=orders=" + text,
                "--request=" + shlex.join(["curl", "app:80/orders?" + text]),
                "--request=" + shlex.join(["curl", "app:80/orders", "-d", text])])
            done = self.odradek("test", example, "--", "true", errors="replace")
            self.assertIn(done.returncode, (2, 64, 65, 74), (seed, done))
            for file in self.directory.glob("starter*"):
                if "long-canary" in str(json.loads(file.read_text())):
                    self.assertIn("API_KEY", done.stdout, seed)
                file.unlink()

    def test_random_secrets_are_hidden_in_every_encoding(self):
        encoders: list = [
            base64.b64encode, base64.urlsafe_b64encode, base64.b16encode, bytes,
            lambda data: urllib.parse.quote(data, safe="").encode(),
            lambda data: urllib.parse.quote_plus(data).encode(),
            lambda data: urllib.parse.quote(data).encode(),
            lambda data: json.dumps(data.decode()).encode()]
        draws = random.Random(0)
        secrets = [f"K{i:04}" + mutated("abcdefghij", draws, [*'"\\ /+?>~%&$#=é€']) + "Z9z"
                   for i in range(MUTATIONS)]
        self.write({".env": "".join(f"S{i}_SECRET='{text}'\n" for i, text in enumerate(secrets))})
        lines = [encode(("x" * draws.randrange(3) + text + "y" * draws.randrange(3)).encode())
                 for text in secrets for encode in encoders]
        (self.directory / "lines").write_bytes(b"\n".join(lines) + b"\n")
        self.start("--", "true")
        self.odradek("test", "starter.json", "--seed", 1, "--", "cat", "lines")
        log = next(self.directory.glob("out/**/app-0.log")).read_bytes()
        self.assertEqual([line for line in lines if line in log], [])
        self.assertEqual(sum(b"********" in line for line in log.splitlines()), len(lines))


if __name__ == "__main__":
    main()
