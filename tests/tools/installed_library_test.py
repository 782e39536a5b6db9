"""The manual's tests in C++ and the property examples are compiled against the installed library,
as pkg-config and CMake find it, and run outside the checkout.
"""

import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import BUILD, ROOT, odradek

with open(ROOT / "tools/manual/guides/cpp-library.md", encoding="utf-8") as file:
    source = re.search(r"```cpp\n(.*?)```", file.read(), re.S).group(1)


def run(*command, code=0, **options):
    done = subprocess.run(command, capture_output=True, text=True, check=False, **options)
    if done.returncode != code:
        sys.exit(f"{shlex.join(command)}\n{done.stdout}{done.stderr}")
    return done.stdout


def check_guide(place, compile_command, name):
    page = (ROOT / f"tools/manual/guides/{name}.md").read_text()
    section = page[page.index("## A first test"):]
    (place / "shop.json").write_text(re.search(r"```json\n(.*?)```", section, re.S)[1])
    (place / "shop_test.cpp").write_text("".join(re.findall(r"```cpp\n(.*?)```", page, re.S)))
    run(*compile_command("shop_test"), cwd=place)
    run("./shop_test", cwd=place)


def check_property_example(place, compile_command, name, steps, *libraries):
    """It finds a loss, saves it with this many steps, and passes with the fix."""
    run(*compile_command(name), *libraries, cwd=place)
    seeded = {**os.environ, "RC_PARAMS": "seed=1 max_success=30"}
    run(f"./{name}", code=1, cwd=place, env=seeded)
    saved = place / "lost-order.json"
    scenario = json.loads(saved.read_text())
    assert len(scenario["timeline"]) == steps, scenario
    assert scenario["cluster"]["brokers"]["count"] <= 3, scenario
    assert "records are lost" in odradek("replay", saved, code=1).stdout
    saved.unlink()
    run(f"./{name}", cwd=place, env={**seeded, "FIXED": "1"})


with tempfile.TemporaryDirectory() as folder:
    run("meson", "install", "-C", str(BUILD), "--no-rebuild", "--destdir", folder)
    found = [path for path, _, files in os.walk(folder) if "odradek.pc" in files]
    # Installed below a folder of its own, which it does not know of.
    environment = {**os.environ, "PKG_CONFIG_PATH": found[0], "PKG_CONFIG_SYSROOT_DIR": folder}
    flags = run("pkg-config", "--cflags", "--libs", "odradek", env=environment)
    test = os.path.join(folder, "cluster_test.cpp")
    with open(test, "w", encoding="utf-8") as file:
        file.write(source)
    compiler = shlex.split(os.environ.get("CXX", "c++"))
    program = os.path.join(folder, "cluster_test")
    run(*compiler, "-std=c++23", test, "-o", program, *shlex.split(flags))
    print(run(program, cwd=folder))

    def compile_command(name):
        return [*compiler, "-std=c++23", f"{name}.cpp", "-o", name, *shlex.split(flags)]

    examples = Path(shutil.copytree(ROOT / "tools/integrations/examples/properties",
                                    Path(folder, "properties")))
    check_guide(examples, compile_command, "properties")
    check_property_example(examples, compile_command, "faults_test", 1)
    check_property_example(examples, compile_command, "settings_test", 2, "-lrapidcheck")

    examples = Path(shutil.copytree(ROOT / "tools/integrations/examples/clients",
                                    Path(folder, "clients")))
    check_guide(examples, compile_command, "clients")
    run(*compile_command("exactly_once_test"), cwd=examples)
    run("./exactly_once_test", cwd=examples)
    assert "4 invoices after the steps" in run("./exactly_once_test", code=1, cwd=examples,
                                               env={**os.environ, "MISTAKE": "commit-after"})

    if shutil.which("cmake"):
        with open(os.path.join(folder, "CMakeLists.txt"), "w", encoding="utf-8") as file:
            file.write("cmake_minimum_required(VERSION 3.16)\n"
                       "project(shop CXX)\n"
                       "find_package(odradek 0.1 REQUIRED)\n"
                       "add_executable(shop cluster_test.cpp)\n"
                       "target_link_libraries(shop odradek::odradek)\n")
        prefix = os.path.dirname(os.path.dirname(found[0]))
        if os.path.basename(prefix) == "lib":  # lib/x86_64-linux-gnu/pkgconfig
            prefix = os.path.dirname(prefix)
        made = os.path.join(folder, "made")
        run("cmake", "-S", folder, "-B", made, f"-DCMAKE_PREFIX_PATH={prefix}",
            f"-DCMAKE_CXX_COMPILER={compiler[-1]}")
        run("cmake", "--build", made)
        run(os.path.join(made, "shop"), cwd=folder)
