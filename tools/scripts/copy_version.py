"""Copy the version from meson.build into the files that cannot read it there.

    copy_version.py [--check]
"""

import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MAVEN = r"(<artifactId>odradek-junit</artifactId>\s*<version>)[^<]+"
IMAGE = r"(\bodradek:)\d[\d.]*\d"
COPIES = {
    "tools/integrations/examples/junit/pom.xml": MAVEN,
    "tools/integrations/examples/spring-boot/pom.xml": MAVEN,
    "tools/integrations/junit/pom.xml": MAVEN,
    "tools/manual/guides/containers.md": IMAGE,
    "tools/manual/guides/test-frameworks.md": MAVEN,
    "tools/recipes/Dockerfile": IMAGE,
    "tools/recipes/kubernetes.sh": IMAGE,
    "tools/recipes/kubernetes.yaml": IMAGE,
}


def main(only_check: bool) -> int:
    version = re.findall(r"\bversion: '(.+?)'", (ROOT / "meson.build").read_text("utf-8"))[0]
    status = 0
    for name, pattern in COPIES.items():
        text = (ROOT / name).read_text("utf-8")
        updated, count = re.subn(pattern, rf"\g<1>{version}", text)
        if count == 0:
            print(f"{name} names no version; correct its row in tools/scripts/copy_version.py")
            status = 1
        elif updated != text and only_check:
            print(f"{name} does not have version {version}; run tools/scripts/copy_version.py")
            status = 1
        elif updated != text:
            (ROOT / name).write_text(updated, "utf-8")
    return status


if __name__ == "__main__":
    sys.exit(main("--check" in sys.argv))
