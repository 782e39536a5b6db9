#!/usr/bin/env python3
"""Starts a real Kafka 4.4.0 and then `odradek serve` from the same generated server.properties.
Each login and each described setting must agree, unless the server has printed the difference.
Then both get the TLS handshakes of handshakes.py.

Needs a JDK, Maven and openssl. ODRADEK_PROGRAM names the program, and ODRADEK_PROPERTIES_SEEDS the
seeds, such as 1..50. Everything listens on loopback.
"""
import argparse
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from unittest import mock

HERE = Path(__file__).resolve().parent
sys.path += [str(HERE.parent), str(HERE.parents[1] / "clients")]
import toolchains  # noqa: E402
from certificates import Issuer  # noqa: E402
from generator import Node  # noqa: E402
from handshakes import HandshakeNode  # noqa: E402
from questions import Answers, ask  # noqa: E402
from server import Server  # noqa: E402


def answers_of(node: Node | HandshakeNode) -> Answers:
    return ask(node) if isinstance(node, Node) else node.ask()


def ask_odradek(node: Node | HandshakeNode) -> tuple[Answers, str]:
    """Also returns the printed differences."""
    variables = {"CLUSTER_ID": node.cluster_id,
                 "KAFKA_OPTS": f"-Djava.security.auth.login.config={node.jaas_file}"}
    with mock.patch.dict(os.environ, variables), Server(
            None, str(node.file), "--set", "/run/kafka=4.4", "--latency=low", port=None) as server:
        printed = [line for line in server.stderr().splitlines() if "difference:" in line]
        return answers_of(node), "\n".join(printed)


def compare(name: str, node: Node | HandshakeNode, real: Answers) -> bool:
    served, printed = ask_odradek(node)
    different = [key for key in sorted(real.keys() | served.keys())
                 if real.get(key, "absent") != served.get(key, "absent")]
    silent = [key for key in different if not key[1] or key[1] not in printed]
    logins = [answer for (question, _), answer in real.items() if question.startswith("login")]
    print(f"{name}: {'FAIL' if silent else 'ok'}, {len(real)} answers, {len(logins)} logins "
          f"({sum(one[0] == 0 for one in logins)} accepted), {len(different) - len(silent)} "
          f"printed differences, {len(silent)} silent ones", flush=True)
    for key in silent:
        print(f"  {key[0]}\n    Kafka:   {str(real.get(key, 'absent'))[:300]}\n"
              f"    Odradek: {str(served.get(key, 'absent'))[:300]}")
    return not silent


def main() -> int:
    argparse.ArgumentParser(description=__doc__).parse_args()
    first, _, last = os.environ.get("ODRADEK_PROPERTIES_SEEDS", "1..2").partition("..")
    seeds = range(int(first), int(last or first) + 1)
    command = toolchains.compiled_java([HERE / "BrokerHost.java"], [toolchains.pinned_jars() / "*"],
                                       "BrokerHost")
    with tempfile.TemporaryDirectory() as temporary, open(f"{temporary}/log", "w+") as log, \
            subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log,
                             text=True) as host:
        def java(*words: object) -> None:
            print(*words, sep="\t", file=host.stdin, flush=True)
            result = host.stdout.readline() if host.stdout else ""
            assert result == "ok\n", result + Path(log.name).read_text()[-3000:]

        issuer = Issuer(Path(temporary))
        agreeing = 0
        for seed in [*seeds, None]:
            name = "handshakes" if seed is None else f"seed-{seed}"
            (folder := Path(temporary, name)).mkdir()
            node = (HandshakeNode(folder, issuer) if seed is None
                    else Node(seed, folder, issuer, java))
            java("start", node.file, node.cluster_id, node.jaas_file)
            real = answers_of(node)
            java("stop")
            if seed is None:
                assert len(set(map(str, real.values()))) == 2, "Kafka accepted all or no handshakes"
            agreeing += compare(name, node, real)
    print(f"{agreeing} of {len(seeds) + 1} files agree")
    return agreeing != len(seeds) + 1


if __name__ == "__main__":
    sys.exit(main())
