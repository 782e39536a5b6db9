"""Comparisons of each output format with the JSON result of `run`."""

import csv
import json
import re

from loss import loss_violations

# Each state of the account, and a word that identifies it in text.
STATES = {
    "inLog": "in the log",
    "removedByRetention": "retention",
    "removedByCompaction": "compact",
    "removedByOperator": "operator",
    "aborted": "aborted",
    "failed": "failed",
    "unknown": "unconfirmed",
    "lost": "lost",
}
UNIT_NS = {"s": 10**9, "ms": 10**6, "us": 10**3, "µs": 10**3, "ns": 1}


def equal(name, actual, expected):
    if actual != expected:
        yield f"{name}: {actual}, expected {expected}"


def client_sum(run, key):
    return sum(client.get(key, 0) for client in run["clients"])


def longest_ns(run, kind="unwritable"):
    return run["outages"][kind]["longestNs"]


def violation_counts(violations):
    return sorted((each["name"], each["count"]) for each in violations)


def check_account(run):
    account = run["records"]
    yield from equal("sum of states", sum(account[state] for state in STATES), account["sent"])
    yield from equal("sent", account["sent"], client_sum(run, "recordsSent"))
    yield from equal(
        "lost + unreadable", account["lost"] + account["unreadable"], loss_violations(run)
    )


def check_summary(name, text, run):
    account = run["records"]
    line = re.search(r"[Rr]ecords: (\d+) sent: (.*)", text)
    if line:
        yield from equal(f"{name} sent", int(line[1]), account["sent"])
        for state, word in STATES.items():
            count = re.search(rf"(\d+) [a-z ]*{word}", line[2])
            yield from equal(f"{name} {state}", int(count[1]) if count else 0, account[state])
    elif account["sent"]:
        yield f"{name}: no line of records"
    yield from check_headline(name, text, account)


def check_headline(name, text, account):
    headline = re.search(r"(\d+) acknowledged records? (?:is|are) lost", text)
    yield from equal(f"{name} headline", int(headline[1]) if headline else 0, account["lost"])
    if (account["lost"] or account["unreadable"]) and "No records were lost" in text:
        yield f"{name}: says that no records were lost"


def check_longest_outage(name, label, text, run):
    if outage := re.search(rf"{label} (\d+\.?(\d*)) (\w+)", text):
        unit = UNIT_NS[outage[3]]
        if abs(float(outage[1]) * unit - longest_ns(run)) > unit / 10 ** len(outage[2]):
            yield f"{name}: {outage[0]}, expected {longest_ns(run)} ns"
    elif longest_ns(run) >= UNIT_NS["ms"]:
        yield f"{name}: no outage"


def check_workload_table(text, run):
    rows = re.findall(r"(?m)^  (\S+)((?: +(?:\d+|-)){5}) ", text)
    if client_sum(run, "recordsSent") and not rows and "rows not shown" not in text:
        yield "summary: no workload table"
    for workload, cells in rows:
        clients = [client for client in run["clients"] if client["workload"] == workload]
        expected = [
            sum(client.get(f"records{key}", 0) for client in clients)
            for key in ("Sent", "Acknowledged", "Failed", "Unknown", "Consumed")
        ]
        actual = [int(cell) for cell in cells.replace("-", "0").split()]
        yield from equal(f"summary row {workload}", actual, expected)


def consumer_sentences(run):
    """Yield each sentence about a consumer's records as a pattern, and its right figures."""
    receipts = {each["name"] for each in run.get("receipts", [])}
    for account in run["accounts"]:
        if account["name"] not in receipts:
            continue
        name = re.escape(account["name"])
        lost, repeated = account["lost"], account["repeated"]
        total = account["inputs"]
        yield rf"{name} (?:never processed|has no output for) (\d+) of (\d+) record", (lost, total)
        losses = [
            each["count"]
            for each in run["findings"]
            if (each["kind"], each.get("account")) == ("lost", account["name"])
            and each["acceptance"] != "harmless"
        ]
        yield rf"{name} failed to process (\d+) record", (sum(losses),)
        verb = "(?:processed|wrote the output of)"
        yield rf"{name} {verb} (\d+) of (\d+) records? more", (repeated, total)
        yield rf"{name} had not processed (\d+) of (\d+) record", (account["unknown"], total)
        yield rf"{name} skipped \d+ of (\d+) record", (total,)
        yield rf"{name} received none of (\d+) ", (total,)
        yield rf"{name} processed (\d+) records? of aborted", (account.get("abortedProcessed"),)
    for group in run.get("groups", []):
        yield rf"group {re.escape(group['name'])}: (\d+) rebalance", (group["rebalances"],)
    unprocessed = sum(v["count"] for v in run["violations"] if v["name"] == "lost-processing")
    yield r"(\d+) records? \w+ skipped by a group and never processed", (unprocessed,)
    yield r"(\d+) records? in the log (?:is a|are) duplicate", (run["records"]["duplicated"],)
    yield r"(\d+) acknowledged records? \w+ in a log but", (run["records"]["unreadable"],)


def check_consumer_figures(text, run):
    for pattern, expected in consumer_sentences(run):
        for sentence in re.finditer(pattern, " ".join(text.split())):
            figures = tuple(map(int, sentence.groups()))
            yield from equal(f'summary "{sentence[0]}"', figures, expected)


def check_record_figures(text, run):
    yield from check_headline("summary", " ".join(text.split()), run["records"])
    yield from check_workload_table(text, run)
    yield from check_consumer_figures(text, run)


def check_default_text(program, run):
    text = program.output("run")
    verdict = {"held": "ok", "violated": "VIOLATED"}.get(run["outcome"], run["outcome"])
    if verdict == "ok" and any(each["acceptance"] != "harmless" for each in run["findings"]):
        verdict = "harm"
    # A random step can land where it has no effect.
    if run["outcome"] in ("held", "expected") and any(
            each["name"] in ("step-without-effect", "step-never-came", "chaos-idle")
            for each in run["notices"]):
        verdict = "inconclusive"
    yield from equal("summary verdict", text.splitlines()[2].split()[0], verdict)
    yield from check_record_figures(text, run)
    if len(text.splitlines()) > 24:
        yield "summary: more than 24 lines"
    label = "(?:longest write outage|unavailable for writes for|writes again within|progress for)"
    if re.search(label, " ".join(text.split())) or "not shown" not in text:
        yield from check_longest_outage("summary", label, " ".join(text.split()), run)


def check_verbose_text(program, run):
    text = program.output("run", "-v")
    yield from check_summary("-v", text, run)
    yield from check_consumer_figures(text, run)
    yield from equal("-v digest", re.findall(r"digest (\w{32})", text), [run["digest"]])
    yield from check_longest_outage("-v", "longest partition outages: not writable", text, run)


def check_html(program, run):
    page = program.directory / "report.html"
    program.output("run", "--report", f"html={page}")
    report = json.loads(re.search(r'id="report">(.*?)</script>', page.read_text("utf-8"))[1])[
        "runs"
    ][0]
    yield from check_summary("HTML", "\n".join(report["summary"]), run)
    yield from equal("HTML digest", report["digest"], run["digest"])
    spans = [end - start for _, start, end, kind in report["outages"] if kind == "unwritable"]
    if abs(max(spans, default=0) - longest_ns(run) // 1000) > 1:
        yield f"HTML outage: {max(spans, default=0)} us, expected {longest_ns(run)} ns"


def check_sweep(program, run):
    file = program.directory / "sweep.csv"
    (table,) = program.json("sweep", "--report", f"csv={file}")["table"]
    (row,) = csv.DictReader(file.read_text().splitlines())
    columns = {key: run[key] for key in ("outcome", "digest", "endNs")} | run["counts"]
    for key in ("Sent", "Acknowledged", "Failed", "Unknown", "Unsettled", "Consumed"):
        columns[f"records{key}"] = client_sum(run, f"records{key}")
    columns["recordsLost"] = run["records"]["lost"]
    for key, value in columns.items():
        yield from equal(f"sweep CSV {key}", row[key], str(value))
    for key, value in {
        "acknowledged": columns["recordsAcknowledged"],
        "lost": run["records"]["lost"],
        "doubled": run["records"]["duplicated"],
        "unwritableUs": longest_ns(run) // 1000,
        "leaderlessUs": longest_ns(run, "leaderless") // 1000,
    }.items():
        yield from equal(f"sweep table {key}", table.get(key) or 0, value)


def check_risk(program, run):
    steps = [step for step in program.scenario["timeline"] if step["do"] != "move-replica"]
    if "chaos" not in program.scenario and not any({"target", "between"} & set(s) for s in steps):
        return  # `risk` adds faults of its own.
    # Trying the scenario's own value makes `risk` repeat exactly this run.
    key = "replica.lag.time.max.ms"
    setting = f"{key}={program.scenario['cluster']['config'][key]}"
    risk = program.json("risk", "--seeds", "1", "--outage", "4s", "--try", setting)
    (row,) = risk["configurations"]
    for name, happened in {
        "loss": run["records"]["lost"] > 0,
        "duplicates": run["records"]["duplicated"] > 0,
        "outage": longest_ns(run) > risk["outageAboveNs"],
    }.items():
        yield from equal(f"risk {name}", row[name]["runs"], int(happened))


def check_explain(program, run):
    explanation = program.json("explain")
    yield from equal("explain account", explanation.get("account"), run["records"])
    yield from equal(
        "explain violations",
        violation_counts(explanation["complaints"]),
        violation_counts(run["violations"]),
    )


def check_rerun(option):
    def check(program, run):
        rerun = program.run(option)
        for key in ("digest", "records", "outages"):
            yield from equal(f"{option} {key}", rerun[key], run[key])

    return check


# Each check runs on the multiples of its period. The periods are coprime with each other and with
# the period of probe cases.
SAMPLED_CHECKS = (
    (5, check_default_text),
    (7, check_verbose_text),
    (11, check_sweep),
    (13, check_risk),
    (19, check_html),
    (23, check_explain),
    (17, check_rerun("--check-reckoning")),
    (29, check_rerun("--check-determinism")),
)


def check_formats(program, run, seed):
    if "records" not in run:
        yield "the result has no account of records"
        return
    yield from check_account(run)
    for period, check in SAMPLED_CHECKS:
        if seed % period == 0:
            yield from check(program, run)
