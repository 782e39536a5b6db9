"""Print a digest of the program's sources, which identifies a build that has no clean commit."""

import hashlib
import os
import pathlib

ROOT = pathlib.Path(__file__).resolve().parents[2]


def source_digest() -> str:
    digest = hashlib.blake2b(digest_size=16)
    for top in ("sim", "model", "tools"):
        for folder, children, names in os.walk(ROOT / top):
            children[:] = sorted(set(children) - {"node_modules"})
            for name in sorted(names):
                if name.endswith((".h", ".cpp")) and not name.startswith("."):
                    digest.update(pathlib.Path(folder, name).read_bytes())
    return digest.hexdigest()


if __name__ == "__main__":
    print(source_digest())
