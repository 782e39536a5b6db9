"""Generated clusters: the result follows Kafka's precedence, for any names and order of files."""

import random
import re
import unittest

from harness import ImportTest
from merge_test import dynamic, effective, node, topic

SIMULATED = ("message.max.bytes", "log.retention.bytes", "log.cleaner.backoff.ms", "log.roll.ms")
OTHERS = ("background.threads=4", "num.io.threads=12", "vendor.option=hunter2",
          "ssl.key.password=hunter2", "max.connection.creation.rate=9", "zookeeper.set.acl=true")


def draw_settings(rng):
    """A key can repeat."""
    return [f"{key}={rng.randrange(10**6, 10**7)}"
            for key in rng.choices(SIMULATED, k=rng.randint(1, 3))]


def draw_cluster(rng):
    """Returns the input texts, and the effective configuration of each broker in ID order."""
    ids = sorted(rng.sample(range(20), rng.randint(3, 6)))
    static = {broker: draw_settings(rng) for broker in rng.sample(ids, rng.randint(1, len(ids)))}
    own = {broker: draw_settings(rng) for broker in rng.sample(ids, rng.randint(0, 2))}
    defaults = draw_settings(rng)
    texts = [node(broker, *settings, *rng.sample(OTHERS, 3)) for broker, settings in static.items()]
    texts += [dynamic(broker, *settings) for broker, settings in own.items()]
    texts += [dynamic(None, *defaults), node(100, *draw_settings(rng), roles="controller")]
    for name in ("a", "b", "__consumer_offsets"):
        replicas = ",".join(map(str, rng.sample(ids, len(ids))))
        texts.append(topic(name, replicas, config=f"segment.ms={rng.randint(1, 9)}000"))
    layers = [static.get(n, static[min(static)]) + defaults + own.get(n, []) for n in ids]
    return texts, [dict(setting.split("=") for setting in layer) for layer in layers]


def shuffled_files(rng, texts):
    names = rng.sample(range(100), len(texts))
    return {f"input{name}": text for name, text in zip(names, rng.sample(texts, len(texts)))}


def settings_in(files):
    settings = set()
    for name, text in files.items():
        previous = ""
        for number, line in enumerate(text.splitlines(), 1):
            if match := re.search(r"([a-z.]+)=", line):
                # A short unknown key below a password could be the rest of that password.
                hidden = (previous, match[1]) == ("ssl.key.password", "vendor.option")
                settings.add((name, number, "(name not shown)" if hidden else match[1]))
                previous = match[1]
    return settings


class GeneratedClusters(ImportTest):
    def test_precedence_order_and_accounting(self):
        for seed in range(20):
            with self.subTest(seed=seed):
                rng = random.Random(seed)
                texts, expected = draw_cluster(rng)
                files = shuffled_files(rng, texts)
                result = self.imported(files)
                self.assertEqual(self.imported(shuffled_files(rng, texts)).scenario,
                                 result.scenario)

                first = result.scenario["cluster"]["brokers"].get("firstId", 1)
                for broker, config in enumerate(expected, first):
                    actual = effective(result, f"broker:{broker}")
                    self.assertEqual({k: v for k, v in actual.items() if k in SIMULATED}, config)

                entries = result.report["settings"]
                reported = {(entry["file"], entry["line"], entry["key"]) for entry in entries}
                self.assertEqual(settings_in(files) - reported, set())
                for entry in entries:
                    self.assertTrue(entry["status"] == "used" or entry["reason"], entry)
                    if entry["key"] in SIMULATED:
                        line = files[entry["file"]].splitlines()[entry["line"] - 1]
                        value = line.split()[0].split("=")[1]
                        self.assertEqual(f'"{value}"' in result.stdout, entry["status"] == "used",
                                         entry)
                self.assertNotIn("hunter2", repr(result))
                self.assertEqual(result.stdout.count("// assumed: "), len(result.assumed))


if __name__ == "__main__":
    unittest.main()
