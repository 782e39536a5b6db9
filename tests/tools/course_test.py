"""`odradek course`: the lessons over HTTP and in the terminal."""

import contextlib
import http.client
import json
import os
import re
import select
import signal
import subprocess
import tempfile
import time
import urllib.error
import urllib.request

from harness import HERE, PROGRAM, Case, main, odradek

SCENARIO = {
    "version": 1,
    "name": "orders",
    "run": {"kafka": "4.4", "seed": 1, "duration": "8s", "settle": "6s"},
    "cluster": {"brokers": {"count": 3}},
    "topics": {"orders": {"partitions": 2, "replicationFactor": 3}},
    "workloads": {"shop": {"type": "producer", "topic": "orders", "rate": "5/s"}},
}
PAGE = """# Orders <script>alert(1)</script>

See [the next](02-more.md) and [a file](orders.json).

```
$ odradek run orders.json
...
```

```
odradek run orders.json --set /topics/orders/partitions=4 \\
  --set /workloads/shop/rate=10/s
```

| what | why |
|---|---|
| `a` | <b>bold</b> |

<details>
<summary>Answer 1</summary>

Four.

</details>
"""


class Served:
    """A lesson that the program serves, on a port of its own."""

    def __init__(self, *arguments, env=None):
        environment = {"PATH": os.environ.get("PATH", "/usr/bin:/bin"), "LC_ALL": "C"}
        environment.update(env or {})
        # pylint: disable=consider-using-with
        self.process = subprocess.Popen(
            [PROGRAM, "course", *arguments, "--port", "0"],
            cwd=HERE, env=environment, stdout=subprocess.PIPE, text=True,
        )
        self.address = self.process.stdout.readline().strip()
        self.root = self.address[: self.address.index("/", len("http://"))]

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if self.process.poll() is None:
            self.process.send_signal(signal.SIGINT)
        self.process.communicate(timeout=60)

    def ask(self, address, body=None, **headers):
        """Returns the status and text of the response."""
        data = None if body is None else body.encode()
        request = urllib.request.Request(address, data)
        if data is not None:
            request.add_header("Content-Type", "application/json")
        for name, value in headers.items():
            request.add_header(name, value)
        try:
            with urllib.request.urlopen(request, timeout=120) as answer:
                return answer.status, answer.read().decode()
        except urllib.error.HTTPError as error:
            with error:
                return error.code, error.read().decode()

    def report(self, address):
        """Returns the report data embedded in the page."""
        status, page = self.ask(address)
        if status != 200:
            raise AssertionError(page)
        data = re.search(r'<script type="application/json" id="report">(.*?)</script>', page, re.S)
        return json.loads(data[1])

    def run_again(self, address, settings, **headers):
        status, text = self.ask(address, json.dumps({"settings": settings}), **headers)
        return status, json.loads(text) if text.startswith("{") else text


class Lessons(Case):
    def setUp(self):
        # pylint: disable=consider-using-with
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name
        self.write("01-orders.md", PAGE)
        self.write("02-more.md", "# More\n\nNothing to run.\n")
        self.write("orders.json", json.dumps(SCENARIO))

    def write(self, name, text):
        path = os.path.join(self.folder, name)
        os.makedirs(os.path.dirname(path), exist_ok=True)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return path

    def test_commands_run_with_their_seed_after_any_prompt_or_path(self):
        calls = ("$ ./tools/odradek", "% odradek", r"PS C:\> .\odradek.exe", "me@pc:~$ odradek")
        lines = [f"{call} run orders.json --seed {seed}" for seed, call in enumerate(calls, 7)]
        with Served(self.write("seeds.MD", "\n".join(["```", *lines, "```"]))) as served:
            choices = served.report(served.address)["lesson"]["scenarios"]
            seeds = [int(served.report(served.root + one["address"])["runs"][0]["seed"])
                     for one in choices]
        self.assertEqual(seeds, [7, 8, 9, 10])

    def test_a_command_that_is_not_run_is_named(self):
        page = self.write("watch.md", "```\nwatch odradek run orders.json\n```")
        self.assertIn("watch odradek", self.exits(0, "course", page, "--terminal").stderr)

    def test_deep_nesting_is_refused(self):
        for text in (">" * 100_000, "<details>\n\n" * 50_000, "*" * 500 + "a" + "*" * 500):
            page = self.write("deep.md", text)
            self.assertIn("nested", self.exits(65, "course", page, "--terminal").stderr)

    def test_a_deeply_quoted_code_block_is_wrapped(self):
        page = self.write("quoted.md", "\n".join(
            "".join(">" * depth + line for line in ("```\n", "%" * 50 + "\n", "```\n"))
            for depth in range(25, 55)))
        self.assertEqual(self.exits(0, "course", page, "--terminal").stdout.count("%"), 30 * 50)

    def test_large_cookies_and_a_running_simulation_do_not_block_a_page(self):
        page = self.write("slow.md", "```\nodradek run orders.json --set /run/duration=9s\n```")
        with Served(page) as served:
            self.assertEqual(served.ask(served.address, Cookie="a=" + "b" * 9000)[0], 200)
            self.assertEqual(served.ask(served.address, Cookie="a=" + "b" * 200_000)[0], 431)
            slow = http.client.HTTPConnection(served.root.removeprefix("http://"))
            self.addCleanup(slow.close)
            slow.request("POST", "/slow", '{"settings": {"/run/duration": "1000h"}}',
                         {"Content-Type": "application/json"})
            for _ in range(3):
                self.assertEqual(served.ask(served.address)[0], 200)
            self.assertEqual(select.select([slow.sock], [], [], 0)[0], [])

    def test_the_lessons_are_listed_and_each_can_be_read_in_a_terminal(self):
        listed = self.exits(0, "course").stdout
        numbers = re.findall(r"^ *(\d+)  \S", listed, re.M)
        self.assertEqual(numbers, [str(n) for n in range(1, 13)])
        for number in numbers:
            for width in (60, 100):
                text = self.exits(0, "course", number, env={"COLUMNS": str(width)}).stdout
                too_wide = [line for line in text.splitlines()
                            if len(line) > width and " " in line.removesuffix(" \\").strip()]
                self.assertEqual(too_wide, [], f"lesson {number} at {width} columns")
                self.assertNotIn("<details>", text)

    def test_commands_in_the_terminal_work_as_they_stand_there(self):
        text = self.exits(0, "course", "7", "--terminal", env={"COLUMNS": "60"}).stdout
        command = re.search(r"^ *odradek run (.*once-twice-or-never(?:.*\\\n)+.*)", text, re.M)[1]
        words = command.replace("\\\n", " ").split()
        self.assertIn("/workloads/ledger/config/isolation.level=read_uncommitted", words)
        self.exits(0, "run", *words, "--print-resolved")

    def test_every_lesson_is_served_with_its_text_its_run_and_what_can_be_changed(self):
        with Served("1") as served:
            self.assertTrue(served.address.endswith("/01-message"), served.address)
            self.assertTrue(served.address.startswith("http://127.0.0.1:"), served.address)
            for page in ("01-message", "03-acks", "05-groups"):
                report = served.report(f"{served.root}/{page}")
                self.assertIn("<h3>Exercises</h3>", report["lesson"]["html"])
                self.assertTrue(report["runs"][0]["steps"])
                self.assertTrue(report["lesson"]["settings"])

    def test_a_setting_changes_the_run(self):
        with Served("3") as served:
            before = served.report(served.address)
            self.assertEqual(before["lesson"]["title"][:3], "3. ")
            names = {one["name"]: one["value"] for one in before["lesson"]["settings"]}
            self.assertEqual(names["/workloads/shop/rate"], "200/s")
            status, after = served.run_again(
                served.root + before["lesson"]["action"], {**names, "/workloads/shop/rate": "50/s"})
            self.assertEqual(status, 200, after)
            self.assertIn("--set /workloads/shop/rate=50/s", after["command"])
            self.assertNotEqual(before["runs"][0]["digest"], after["runs"][0]["digest"])
            values = {one["name"]: one["value"] for one in after["lesson"]["settings"]}
            self.assertEqual(values["/workloads/shop/rate"], "50/s")
            status, same = served.run_again(served.root + before["lesson"]["action"], names)
            self.assertEqual(status, 200)
            self.assertEqual(before["runs"][0]["digest"], same["runs"][0]["digest"])

    def test_a_mistake_is_told_beside_its_setting_as_the_program_words_it(self):
        with Served(self.folder, "1") as served:
            action = served.root + served.report(served.address)["lesson"]["action"]
            status, told = served.run_again(action, {"/workloads/shop/rate": "many"})
            self.assertEqual(status, 422)
            self.assertEqual([one["setting"] for one in told["errors"]], ["/workloads/shop/rate"])
            wrong = odradek("run", os.path.join(self.folder, "orders.json"),
                            "--set", "/workloads/shop/rate=many")
            self.assertIn(told["errors"][0]["text"], wrong.stderr)
            status, told = served.run_again(action, {"/cluster/brokers/count": "1"})
            self.assertEqual(status, 422)
            self.assertIn('unknown setting "/cluster/brokers/count"',
                          told["errors"][0]["text"])
            self.assertEqual(served.ask(action, "[1]")[0], 422)

    def test_a_run_that_takes_too_long_is_ended_and_its_command_is_told(self):
        self.write("03-long.md",
                   "# Long\n\n```\nodradek run orders.json --set /run/duration=9s\n```\n")
        with Served(self.folder, "3", "--seconds", "1") as served:
            # A hundred million events, which no machine makes in a second.
            status, told = served.run_again(served.root + "/03-long?scenario=orders",
                                            {"/run/duration": "1000h"})
            self.assertEqual(status, 422, str(told)[:300])
            self.assertIn("exceeded the time limit of 1 s", told["errors"][0]["text"])
            self.assertIn("--set /run/duration=1000h", told["errors"][0]["text"])

    def test_only_its_own_pages_are_answered(self):
        with Served(self.folder, "2") as served:
            for headers, code in (
                ({}, 200),
                ({"Host": "evil.example"}, 403),
                ({"Host": "127.0.0.1"}, 403),
                ({"Origin": "http://evil.example"}, 403),
                ({"Origin": "null"}, 403),
                ({"Origin": served.root}, 200),
            ):
                with self.subTest(headers=headers):
                    self.assertEqual(served.ask(served.address, **headers)[0], code)
            action = served.root + "/01-orders?scenario=orders"
            self.assertEqual(served.run_again(action, {}, Origin="http://evil.example")[0], 403)
            self.assertEqual(served.ask(action, "{}", **{"Content-Type": "text/plain"})[0], 415)
            self.assertEqual(served.ask(action, "1" * 100_000)[0], 413)
            self.assertEqual(served.ask(served.root + "/../secret")[0], 404)
            self.assertEqual(served.ask(served.root + "/01-orders?scenario=none")[0], 404)

    def test_who_ends_it_has_done_nothing_wrong(self):
        with Served(self.folder, "2") as served:
            served.process.send_signal(signal.SIGINT)
            self.assertEqual(served.process.wait(timeout=60), 0)

    def test_a_page_of_ones_own_is_a_lesson_and_what_it_says_stays_text(self):
        os.rename(os.path.join(self.folder, "01-orders.md"),
                  os.path.join(self.folder, "À lire d'abord.md"))
        with Served(os.path.join(self.folder, "À lire d'abord.md")) as served:
            lesson = served.report(served.address)["lesson"]
        self.assertEqual(lesson["title"], "Orders <script>alert(1)</script>")
        self.assertNotIn("<script", lesson["html"])
        self.assertIn("&lt;b&gt;bold&lt;/b&gt;", lesson["html"])
        self.assertIn('<a href="/02-more">the next</a>', lesson["html"])
        self.assertIn("<details><summary>Answer 1</summary><p>Four.</p></details>", lesson["html"])
        self.assertNotIn("orders.json\">", lesson["html"])
        self.assertEqual(
            [(one["name"], one["label"], one["value"]) for one in lesson["settings"]],
            [("/topics/orders/partitions", "partitions", "2"),
             ("/workloads/shop/rate", "rate", "5/s")])

    def test_a_translation_is_a_folder_and_changes_no_run(self):
        self.write("fr/02-more.md", "# Encore\n\nRien à exécuter.\n")
        self.assertIn("Encore", self.exits(0, "course", self.folder, "--language", "fr").stdout)
        french = {"LC_ALL": "fr_FR.UTF-8"}
        self.assertIn("à exécuter", self.exits(0, "course", self.folder, "2", env=french).stdout)
        self.assertIn("Orders", self.exits(0, "course", self.folder, "1", env=french).stdout)
        self.assertIn("More", self.exits(0, "course", self.folder).stdout)

    def test_the_browser_is_opened_where_there_is_one(self):
        told = os.path.join(self.folder, "told")
        opener = self.write("bin/xdg-open", f'#!/bin/sh\necho "$1" >"{told}.new"\n'
                                            f'mv "{told}.new" "{told}"\n')
        os.chmod(opener, 0o755)
        path = os.path.dirname(opener) + ":" + os.environ.get("PATH", "/usr/bin:/bin")
        with Served(self.folder, "2", env={"PATH": path, "DISPLAY": ":0"}) as served:
            end = time.monotonic() + 60
            while not os.path.exists(told) and time.monotonic() < end:
                with contextlib.suppress(subprocess.TimeoutExpired):
                    served.process.wait(timeout=0.05)
            with open(told, encoding="utf-8") as file:
                self.assertEqual(file.read().strip(), served.address)

    def test_what_is_wrong_is_said_with_what_would_be_right(self):
        self.write("bad/01-bad.md", "# Bad\n\n```\n$ odradek run nowhere.json\n```\n")
        self.write("empty/README.md", "# Nothing\n")
        for code, arguments, said in (
            (64, ("13",), "unknown lesson \"13\"; use a number from 1 to 12"),
            (64, ("3", "4"), 'unexpected argument "4"'),
            (64, ("3", "--port", "99999"), 'port: invalid port "99999"'),
            (64, ("3", "--language", "xx"), 'no lessons are available in "xx"; the languages'),
            (74, ("nowhere.md",), "nowhere.md: cannot be read"),
            (74, (os.path.join(self.folder, "empty"),), "contains no lessons"),
            (74, (os.path.join(self.folder, "bad"), "1"), "01-bad.md: in `odradek run nowhere"),
        ):
            with self.subTest(arguments=arguments):
                self.assertIn(said, self.exits(code, "course", *arguments).stderr)


if __name__ == "__main__":
    main()
