"""Compares the scripted clients with recorded results of Kafka's Java clients. Needs no Java."""
import copy
import unittest

from compare import RECORDED, difference, load
from episodes import EPISODES
from misuse import MISUSES
from sequences import generate


class Recorded(unittest.TestCase):
    def test_each_sequence_has_the_results_of_kafka(self) -> None:
        for recording in load(RECORDED):
            with self.subTest(sequence=recording["number"]):
                found = difference(recording)
                self.assertTrue(not found or found.is_known, found and found.text)

    def test_the_sequences_contain_every_episode(self) -> None:
        self.assertEqual(
            {name for one in load(RECORDED) for name in generate(one["number"])["episodes"]},
            {episode.__name__ for episode in [*EPISODES, *MISUSES]})

    def test_another_offset_or_exception_is_a_difference(self) -> None:
        for change in ({"future": [0, 99]}, {"thrown": "TimeoutException"}):
            recording = copy.deepcopy(load(RECORDED)[0])
            recording["results"][1] |= change
            found = difference(recording)
            self.assertRegex(found.text, "^step 1: .*send")
            self.assertFalse(found.is_known)


if __name__ == "__main__":
    unittest.main()
