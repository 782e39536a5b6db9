"""The recipes of tools/recipes/: what they run gives the result of one machine.

GNU parallel and Slurm are used where they are installed. Of Slurm one node is set up, for this test
alone; that takes root.
"""

import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import unittest

import yaml
from harness import HERE, PROGRAM, ROOT, main

RECIPES = os.path.join(ROOT, "tools", "recipes")
SWEEP = [os.path.join(HERE, "lossy.json"), "--seeds", "1..12", "--keep-going"]

# Runs the job at once. Like sbatch, it passes on the caller's variables.
SBATCH = """\
#!/bin/sh
for word; do
  case $word in
    --array=1-*) tasks=${word#*1-} ;;
    --output=*) log=${word#*=} ;;
    [!-]*) break ;;
  esac
  shift
done
export SLURM_JOB_ID=8
[ -n "$tasks" ] || exec "$@" 2>"$log"
for task in $(seq "$tasks"); do SLURM_ARRAY_TASK_ID=$task "$@" >&2; done
"""
SLURM = """\
ClusterName=odradek
SlurmctldHost={host}(127.0.0.1)
SlurmctldPort={ports[0]}
SlurmdPort={ports[1]}
SlurmUser=root
CommunicationParameters=NoCtldInAddrAny,NoInAddrAny
AuthType=auth/none
CredType=cred/none
MpiDefault=none
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
JobAcctGatherType=jobacct_gather/none
AccountingStorageType=accounting_storage/none
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SchedulerParameters=sched_interval=1,sched_min_interval=0
ReturnToService=2
StateSaveLocation={folder}/state
SlurmdSpoolDir={folder}/spool
SlurmctldPidFile={folder}/slurmctld.pid
SlurmdPidFile={folder}/slurmd.pid
SlurmctldLogFile={folder}/slurmctld.log
SlurmdLogFile={folder}/slurmd.log
NodeName={host} NodeAddr=127.0.0.1 CPUs=2 State=UNKNOWN
PartitionName=all Nodes={host} Default=YES MaxTime=10 State=UP
"""


def free_ports(count):
    sockets = [socket.socket() for _ in range(count)]
    try:
        for each in sockets:
            each.bind(("127.0.0.1", 0))
        return [each.getsockname()[1] for each in sockets]
    finally:
        for each in sockets:
            each.close()


class Recipes(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="odradek-test-")
        self.addCleanup(shutil.rmtree, self.folder, ignore_errors=True)
        self.environment = {"PATH": os.environ.get("PATH", "/usr/bin:/bin") + ":/usr/sbin:/sbin",
                            "HOME": self.folder, "LC_ALL": "C", "CI": "1", "ODRADEK": PROGRAM}

    def path(self, *parts):
        return os.path.join(self.folder, *parts)

    def run_here(self, *command, **more):
        return subprocess.run(command, cwd=self.folder, env={**self.environment, **more},
                              stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              timeout=200, check=False)

    def is_that_of_one_machine(self, done, whole):
        one = self.run_here(PROGRAM, "sweep", *SWEEP, "--out", "one")
        self.assertEqual(one.returncode, 1, one.stderr)
        self.assertEqual((done.returncode, done.stdout), (1, one.stdout), done.stderr)
        compared = self.run_here("diff", "-r", "one", whole)
        self.assertEqual(compared.stdout, "")

    @unittest.skipUnless(shutil.which("parallel"), "GNU parallel is not installed")
    def test_gnu_parallel(self):
        done = self.run_here(os.path.join(RECIPES, "parallel.sh"), "3", "out", *SWEEP)
        self.is_that_of_one_machine(done, "out/all")

    @unittest.skipUnless(shutil.which("parallel"), "GNU parallel is not installed")
    def test_a_folder_of_last_night_does_not_keep_a_job_green(self):
        recipe = os.path.join(RECIPES, "parallel.sh")
        older = self.run_here(recipe, "2", "out", os.path.join(HERE, "quiet.json"))
        self.assertEqual(older.returncode, 0, older.stderr)
        # The program is there for who starts the shards, and not for them.
        with open(self.path("some"), "w", encoding="utf-8") as file:
            file.write(f'#!/bin/sh\ncase "$*" in *--shard*) exit 127 ;; esac\n'
                       f'exec "{PROGRAM}" "$@"\n')
        os.chmod(self.path("some"), 0o755)
        done = self.run_here(recipe, "2", "out", *SWEEP, ODRADEK=self.path("some"))
        self.assertEqual(done.returncode, 74, done.stdout + done.stderr)
        self.assertNotIn("PASS", done.stdout)
        done = self.run_here(recipe, "2", "out", *SWEEP)
        self.is_that_of_one_machine(done, "out/all")

    def test_slurm_submits_its_jobs_from_inside_an_allocation(self):
        os.mkdir(self.path("bin"))
        with open(self.path("bin", "sbatch"), "w", encoding="utf-8") as file:
            file.write(SBATCH)
        os.chmod(self.path("bin", "sbatch"), 0o755)
        self.environment["PATH"] = self.path("bin") + ":" + self.environment["PATH"]
        recipe = os.path.join(RECIPES, "slurm.sh")
        for variables in ({"SLURM_JOB_ID": "7"}, {"SLURM_JOB_ID": "7", "SLURM_ARRAY_TASK_ID": "1"}):
            older = self.run_here(recipe, "2", "out", os.path.join(HERE, "quiet.json"))
            self.assertEqual(older.returncode, 0, older.stderr)
            done = self.run_here(recipe, "2", "out", *SWEEP, **variables)
            self.assertEqual(done.returncode, 1, done.stderr)
            self.assertIn("lost-write", done.stdout)

    @unittest.skipUnless(os.geteuid() == 0 and shutil.which("slurmctld", path="/usr/sbin:/sbin"),
                         "Slurm is not installed, or nobody may start it")
    def test_a_job_array_of_slurm(self):
        host = socket.gethostname().split(".")[0]
        conf = self.path("slurm.conf")
        with open(conf, "w", encoding="utf-8") as file:
            file.write(SLURM.format(host=host, folder=self.folder, ports=free_ports(2)))
        self.environment["SLURM_CONF"] = conf
        os.mkdir(self.path("state"))
        os.mkdir(self.path("spool"))
        for name in ("slurmctld", "slurmd"):
            process = subprocess.Popen([name, "-D", "-f", conf], cwd=self.folder,
                                       env=self.environment, stdin=subprocess.DEVNULL,
                                       stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            self.addCleanup(process.wait)
            self.addCleanup(process.send_signal, signal.SIGTERM)
        ready = self.run_here("srun", "--immediate=60", "true")
        if ready.returncode != 0:
            self.skipTest(f"Slurm does not work here: {ready.stderr}")
        done = self.run_here(os.path.join(RECIPES, "slurm.sh"), "3", self.path("out"), *SWEEP)
        self.is_that_of_one_machine(done, "out/all")

    def test_a_bundle_brings_its_libraries(self):
        done = self.run_here(os.path.join(RECIPES, "bundle.sh"), "odradek.tar.gz")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.run_here("tar", "-xzf", "odradek.tar.gz")
        os.symlink("odradek-bundle/odradek", self.path("odradek"))
        for name in ("odradek-bundle/odradek", "./odradek"):
            done = self.run_here(name, "run", os.path.join(HERE, "quiet.json"))
            self.assertEqual(done.returncode, 0, done.stderr)
        for path in ("", "/own/lib"):
            done = self.run_here("./odradek", "test", os.path.join(HERE, "quiet.json"),
                                 "--real-time", "--", "sh", "-c",
                                 'echo "path=$LD_LIBRARY_PATH." >&2; exit 1', LD_LIBRARY_PATH=path)
            self.assertIn(f"path={path}.", done.stdout, done.stderr)
        needed = self.run_here("ldd", "odradek-bundle/lib/odradek").stdout
        self.assertEqual([line for line in needed.splitlines()
                          if "=> /" in line and "odradek-bundle" not in line and
                          not any(f"lib{name}.so" in line for name in ("c", "m", "dl", "rt"))], [])

    def test_jobs_of_kubernetes(self):
        """By a kubectl that runs them here."""
        for name in ("bin", "jobs", "results"):
            os.mkdir(self.path(name))
        with open(self.path("bin", "kubectl"), "w", encoding="utf-8") as kubectl:
            kubectl.write(f'#!/bin/sh\nexec "{sys.executable}" "{HERE}/jobs_here.py" "$@"\n')
        os.chmod(kubectl.name, 0o755)
        os.symlink(PROGRAM, self.path("bin", "odradek"))
        self.environment.update(PATH=self.path("bin") + ":" + self.environment["PATH"],
                                JOBS=self.path("jobs"), RESULTS=self.path("results"),
                                ODRADEK_POLL="0")
        recipe = os.path.join(RECIPES, "kubernetes.sh")
        older = self.run_here(recipe, "2", "nightly", os.path.join(HERE, "quiet.json"))
        self.assertEqual(older.returncode, 0, older.stderr)
        done = self.run_here(recipe, "3", "nightly", *SWEEP)
        self.is_that_of_one_machine(done, "results/nightly/all")
        self.assertEqual(self.run_here(recipe, "3", "Night ly", *SWEEP).returncode, 64)

    def test_what_ci_is_told_to_run(self):
        """The commands that the files hold, with fewer seeds and where this test has its files."""
        os.makedirs(self.path("odradek", "bin"))
        os.symlink(PROGRAM, self.path("odradek", "bin", "odradek"))
        self.run_here("tar", "-czf", "odradek.tar.gz", "odradek")
        shutil.copy(self.path("odradek.tar.gz"), self.path("odradek"))

        def shell(text, **more):
            return self.run_here("bash", "-ec", text.replace("1..100", "1..2"),
                                 SCENARIOS="chaos", **more)

        def read(name):
            with open(os.path.join(RECIPES, name), encoding="utf-8") as file:
                return yaml.safe_load(file)

        jobs = read("github-actions.yml")["jobs"]
        shards = jobs["shard"]["strategy"]["matrix"]["shard"]
        steps = [step["run"] for step in jobs["shard"]["steps"] if "run" in step]
        github = [shell(step.replace("${{ matrix.shard }}", str(shard)))
                  for shard in shards for step in steps]
        github += [shell(step["run"]) for step in jobs["result"]["steps"] if "run" in step]

        for name in ("shard-1", "shard-2", "shard-3", "shard-4", "sweep"):
            shutil.rmtree(self.path(name))
        jobs = read("gitlab-ci.yml")
        count = jobs["shard"]["parallel"]
        gitlab = [shell(line, CI_NODE_INDEX=str(index), CI_NODE_TOTAL=str(count))
                  for index in range(1, count + 1) for line in jobs["shard"]["script"]]
        gitlab += [shell(line) for line in jobs["result"]["script"]]

        steps = read("github-actions.yml")["jobs"]["assess"]["steps"]
        for lines in (jobs["assess"]["script"], [step["run"] for step in steps if "run" in step]):
            done = shell("\n".join(lines).rstrip() + " --only no-fault", CLUSTER="checkout")
            self.assertEqual(done.returncode, 0, done.stderr)
            os.remove(self.path("assess.xml"))

        one = self.run_here(PROGRAM, "sweep", "chaos", "--seeds", "1..2")
        for done in (github, gitlab):
            for each in done[:-1]:
                self.assertEqual(each.returncode, 0, f"{each.args}\n{each.stdout}{each.stderr}")
            self.assertEqual((done[-1].returncode, done[-1].stdout), (one.returncode, one.stdout))

    def test_a_merge_request_fails_for_what_it_makes_worse(self):
        os.makedirs(self.path("odradek", "bin"))
        os.symlink(PROGRAM, self.path("odradek", "bin", "odradek"))
        os.symlink(shutil.which("true"), self.path("odradek", "bin", "apt-get"))
        self.environment["PATH"] = self.path("odradek", "bin") + ":" + self.environment["PATH"]

        def shell(text, **more):
            return self.run_here("bash", "-ec", text, **more)

        def commit(retention_ms):
            cluster = {"version": 1, "extends": "checkout", "topics": {"audit": {
                "replicationFactor": 3, "config": {"retention.ms": retention_ms}}}}
            done = shell('git init -q origin; cd origin; echo "$TEXT" >cluster.json; git add .;'
                         "git -c user.name=test -c user.email=test@localhost commit -qm change;"
                         "git rev-parse HEAD", TEXT=json.dumps(cluster))
            self.assertEqual(done.returncode, 0, done.stderr)
            return done.stdout.strip()

        with open(os.path.join(RECIPES, "gitlab-ci.yml"), encoding="utf-8") as file:
            script = "\n".join(yaml.safe_load(file)["assess"]["script"]) + " --only headroom"
        long, short = commit(259_200_000), commit(259_200)
        commit(259_201)
        for base, code in (long, 1), (short, 0):
            # Like GitLab's clone, this one lacks the base commit.
            done = shell('rm -rf job; git clone -q --depth 1 "file://$PWD/origin" job;'
                         "tar -czf job/odradek.tar.gz odradek; cd job\n" + script,
                         CLUSTER="cluster.json", CI_MERGE_REQUEST_DIFF_BASE_SHA=base)
            self.assertEqual(done.returncode, code, done.stdout + done.stderr)
            self.assertIn("retention.ms", done.stdout)


if __name__ == "__main__":
    main()
