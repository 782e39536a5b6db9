#!/usr/bin/env python3
"""A kubectl stub that runs a job's pods locally, sequentially and synchronously.

It supports the commands of tools/recipes/kubernetes.sh. RESULTS names the folder that acts as the
volume, and JOBS the folder that stores the jobs.
"""

import json
import os
import subprocess
import sys

import yaml

JOBS = os.environ["JOBS"]


def path_of(name):
    return os.path.join(JOBS, name + ".json")


def read(name):
    with open(path_of(name), encoding="utf-8") as file:
        return json.load(file)


def write(job):
    with open(path_of(job["metadata"]["name"]), "w", encoding="utf-8") as file:
        json.dump(job, file)


def run(job):
    """Retries each pod until it succeeds or reaches the job's failure limit."""
    spec = job["spec"]
    container = spec["template"]["spec"]["containers"][0]
    words = [word.replace("/results", os.environ["RESULTS"])
             for word in container["command"] + container["args"]]
    given = {each["name"]: each["value"] for each in container["env"]}
    job.update(state="Complete", log="", code=0)
    for index in range(spec.get("completions", 1)):
        for _ in range(min(spec["backoffLimit"], 3) + 1):
            pod = subprocess.run(words, env={**os.environ, **given,
                                             "JOB_COMPLETION_INDEX": str(index)},
                                 stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True,
                                 check=False)
            job["log"] += pod.stdout
            job["code"] = pod.returncode
            if pod.returncode == 0:
                break
        else:
            job["state"] = "Failed"
    write(job)


def apply(job):
    name = job["metadata"]["name"]
    if os.path.exists(path_of(name)) and read(name)["spec"] != job["spec"]:
        sys.exit(f"{name}: field is immutable")
    job["state"] = ""
    write(job)
    if not job["spec"].get("suspend"):
        run(job)


def main(verb, *words):
    if verb == "apply":
        for document in yaml.safe_load_all(sys.stdin):
            if document["kind"] == "Job":
                apply(document)
    elif verb == "delete":
        for name in words[1:]:
            if not name.startswith("--") and os.path.exists(path_of(name)):
                os.remove(path_of(name))
    elif verb == "patch":
        run(read(words[1]))
    elif verb == "logs":
        print(read(words[-1].removeprefix("job/"))["log"], end="")
    elif words[0] == "job":
        print(read(words[1])["state"], end="")
    else:
        print(read(words[2].removeprefix("job-name="))["code"], end="")


if __name__ == "__main__":
    main(*sys.argv[1:])
