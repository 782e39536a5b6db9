"""Checks that a subproject build is optimized, minimal and silent, whatever the parent's options.

    subproject_test.py

It only configures the build, and inspects the targets, tests and installed files.
"""

import json
import os
import subprocess
import tempfile
import unittest

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
PROJECT = """\
# The library is compiled as C++23, whatever standard its parent chooses.
project('shop', 'cpp', default_options: ['cpp_std=c++20', 'buildtype=debug'])
test('cluster', executable('cluster_test', 'cluster_test.cpp', dependencies: dependency('odradek')))
"""


class Subproject(unittest.TestCase):
    build = ""

    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        shop = folder.name
        subprojects = os.path.join(shop, "subprojects")
        os.mkdir(subprojects)
        os.symlink(ROOT, os.path.join(subprojects, "odradek"))
        with open(os.path.join(ROOT, "tools", "library", "odradek.wrap"), encoding="utf-8") as wrap:
            text = wrap.read()
        for name, content in (("meson.build", PROJECT), ("cluster_test.cpp", "int main() {}\n"),
                              ("subprojects/odradek.wrap", text)):
            with open(os.path.join(shop, name), "w", encoding="utf-8") as file:
                file.write(content)
        cls.build = os.path.join(shop, "build")
        done = subprocess.run(["meson", "setup", cls.build, shop], capture_output=True, text=True,
                              check=False)
        assert done.returncode == 0, done.stdout + done.stderr

    def introspect(self, what):
        done = subprocess.run(["meson", "introspect", f"--{what}", self.build],
                              capture_output=True, text=True, check=True)
        return json.loads(done.stdout)

    def test_the_simulator_is_optimized_in_a_debug_build(self):
        compiled = 0
        for target in self.introspect("targets"):
            # The installed library only collects the objects of the others.
            if target["type"] != "static library" or target["name"] == "odradek":
                continue
            with self.subTest(target["name"]):
                sources = target["target_sources"][0]
                self.assertTrue({"-O1", "-O2", "-O3"} & set(sources["parameters"]))
                self.assertNotIn("-g", sources["parameters"])
                compiled += len(sources["generated_sources"])
        written = sum(name.endswith(".cpp") for part in ("sim", "model")
                      for _, _, names in os.walk(os.path.join(ROOT, part)) for name in names)
        self.assertLess(compiled, written / 10, "many are compiled as one")

    def test_nothing_but_the_library_and_its_headers_come_along(self):
        self.assertEqual([test["name"] for test in self.introspect("tests")], ["cluster"])
        names = {os.path.basename(path) for path in self.introspect("installed").values()}
        self.assertEqual(names, {"libodradek.a", "clients.h", "odradek.h", "property.h",
                                 "simulation.h", "view.h", "odradek.pc", "odradekConfig.cmake",
                                 "odradekConfigVersion.cmake"})


if __name__ == "__main__":
    unittest.main()
