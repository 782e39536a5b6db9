"""Unpacks the container image with standard tools, and runs it with runc."""
import json
import re
import shutil
import subprocess
import time
import unittest
from pathlib import Path

from machines import ROOT, call, temporary_folder
from subject import FIRST_FAILURE, OPTIONS, checkout_digest, digest, package

BILLING = (r"kcat -C -u -t orders -b $KAFKA_BOOTSTRAP_SERVERS | while read -r line; do "
           r"echo $line | sed -E 's/.*order[^0-9]*([0-9]+).*/billed \1/'; done")


class Image(unittest.TestCase):
    folder: Path
    root: Path
    config: dict

    @classmethod
    def setUpClass(cls):
        cls.folder = temporary_folder(cls.addClassCleanup)
        source = f"oci-archive:{package('odradek-*.oci.tar')}"
        cls.config = json.loads(call("skopeo", "inspect", "--config", "--raw", source).stdout)
        call("skopeo", "--insecure-policy", "copy", source, f"oci:{cls.folder}/layout:image")
        call("umoci", "unpack", *(["--rootless"] if OPTIONS.short else []), "--image",
             "layout:image", "bundle", cwd=cls.folder)
        cls.root = cls.folder / "bundle/rootfs"

    def test_program_runs_with_the_libraries_of_the_image(self):
        [loader] = self.root.glob("lib/*/ld-linux*")
        done = call(loader, "--inhibit-cache", "--library-path", loader.parent,
                    self.root / "opt/odradek/bin/odradek", *FIRST_FAILURE, status=1,
                    cwd=self.folder)
        self.assertEqual(digest(done), checkout_digest())

    def test_docker_finds_the_layers_under_the_version_of_the_program(self):
        archive = package("odradek-*.oci.tar")
        version = archive.name.split("-")[1]
        source = f"docker-archive:{archive}:localhost/odradek:{version}"
        described = json.loads(call("skopeo", "inspect", source).stdout)
        self.assertEqual(described["Layers"], self.config["rootfs"]["diff_ids"])


class Container(Image):
    """Needs root. Each container has a network of its own, with only a loopback interface."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        # An application, as a derived image would add it.
        kcat = shutil.which("kcat")
        shutil.copy(kcat, cls.root / "usr/bin")
        for library in re.findall(r"=> (/\S+)", call("ldd", kcat).stdout):
            if not (cls.root / library[1:]).exists():
                shutil.copy(library, cls.root / library[1:])
        (cls.root / "etc/hosts").write_text("127.0.0.1 localhost kafka\n")

    def runc(self, *arguments):
        return ["runc", "--root", self.folder / "state", *arguments]

    def start(self, command):
        path = self.folder / "bundle/config.json"
        bundle = json.loads(path.read_text())
        bundle["process"].update(args=command, terminal=False, capabilities={})
        bundle["linux"].pop("resources", None)
        path.write_text(json.dumps(bundle))
        self.addCleanup(call, *self.runc("delete", "--force", self.folder.name), status=None)
        server = subprocess.Popen(self.runc("run", "--bundle", path.parent, self.folder.name),
                                  stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
        self.addCleanup(server.stdout.close)
        deadline = time.monotonic() + 60
        while self.execute(*self.config["config"]["Healthcheck"]["Test"][1:],
                           status=None).returncode != 0:
            self.assertIsNone(server.poll())
            self.assertLess(time.monotonic(), deadline, "the health check never passed")
            time.sleep(0.1)
        return server

    def execute(self, *command, **options):
        return call(*self.runc("exec", self.folder.name, *command), **options)

    def stop(self, server):
        call(*self.runc("kill", self.folder.name, "TERM"))
        self.assertIn("PASS", server.stdout.read())
        self.assertEqual(server.wait(), 0)

    def test_default_command_serves_as_an_ordinary_user_who_can_test_programs(self):
        server = self.start(self.config["config"]["Cmd"])
        self.assertEqual(self.execute("id", "-u").stdout, "1000\n")
        self.execute("kcat", "-b", "localhost:9092", "-t", "orders", "-P", input="first order\n")
        self.assertEqual(digest(self.execute("odradek", *FIRST_FAILURE, status=1)),
                         checkout_digest())
        done = self.execute("odradek", "test", "/opt/odradek/share/odradek/applications/chaos.json",
                            "--seed", "1", "--format", "json", "--", "sh", "-c", BILLING)
        self.assertEqual(json.loads(done.stdout)["verdict"], "PASS")
        self.stop(server)

    def test_compose_example_serves_the_host_and_other_containers(self):
        guide = (ROOT / "tools/manual/guides/containers.md").read_text()
        server = self.start(re.search(r"command: (.*)", guide)[1].split())
        inner = re.search(r"KAFKA_BOOTSTRAP_SERVERS: (.*)", guide)[1]
        self.execute("kcat", "-b", "localhost:9092", "-t", "orders", "-P", input="first order\n")
        self.assertEqual(self.execute("kcat", "-b", inner, "-t", "orders", "-C", "-e").stdout,
                         "first order\n")
        for address, ports in ("localhost:9092", range(9092, 9095)), (inner, range(9095, 9098)):
            brokers = json.loads(self.execute("kcat", "-b", address, "-LJ").stdout)["brokers"]
            self.assertCountEqual([broker["name"] for broker in brokers],
                                  [f"{address.split(':')[0]}:{port}" for port in ports])
        for command in re.findall(r"docker compose exec kafka (.*)", guide):
            self.execute(*command.split())
        self.execute(*self.config["config"]["Healthcheck"]["Test"][1:])
        self.stop(server)
