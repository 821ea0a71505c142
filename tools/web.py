"""`./qiaotou web`: builds the web client into `web/dist`, which is committed so that `up` needs no Node."""

import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

from ops.cell import REPOSITORY
from ops.errors import OperatorError
from tools.generate import forms

WEB = REPOSITORY / "web"
DIST = WEB / "dist"
# Scripts of `web/package.json`, quickest first.
CHECKS = ("format:check", "lint:styles", "lint:imports", "test", "lint", "types")


def build() -> None:
    """Generate the forms, and build the web client. Raises: OperatorError."""
    forms.write()
    prepare()
    run_script("types")
    run_script("build")


def prepare() -> None:
    """Install the packages and generate the types of the API. Raises: OperatorError."""
    _install()
    run_script("generate")


def run_script(name: str, *arguments: str) -> None:
    """Run a script of `web/package.json` and print how long it took. Raises: OperatorError."""
    before = os.times()
    try:
        _run_npm("run", "--silent", name, "--", *arguments)
    finally:
        after = os.times()
        cpu_s = after.children_user + after.children_system - before.children_user - before.children_system
        print(f"web {name}: {after.elapsed - before.elapsed:.0f} s, CPU {cpu_s:.0f} s", file=sys.stderr)


def find_stale_files() -> list[str]:
    """Return the committed files that differ from a new build. Raises: OperatorError.

    Call `prepare` first.
    """
    with TemporaryDirectory() as folder:
        built = Path(folder) / "dist"
        run_script("build", "--outDir", str(built))
        return list(_find_differing_files(built, DIST))


def check() -> list[str]:
    """Run every check, even after a failure, and return the problems found. Raises: OperatorError."""
    prepare()
    problems = []
    for name in CHECKS:
        try:
            run_script(name)
        except OperatorError as error:
            problems.append(str(error))
    advice = "differs from a new build. Run ./qiaotou web and commit the result."
    return [*problems, *(f"{name} {advice}" for name in find_stale_files())]


def _find_differing_files(built: Path, committed: Path) -> Iterator[str]:
    new, old = _read_contents(built), _read_contents(committed)
    return (f"web/dist/{name}" for name in sorted(new | old) if new.get(name) != old.get(name))


def _read_contents(build: Path) -> dict[str, bytes]:
    """Return the contents of a build's files, by path.

    The hash in `assets/HASH/` is replaced by `*`. Otherwise one change would make every file differ.
    """
    files = (file for file in build.rglob("*") if file.is_file())
    return {
        re.sub(r"^assets/\w+/", "assets/*/", str(file.relative_to(build))): file.read_bytes()
        for file in files
    }


def _install() -> None:
    """Install the packages of the lock file unless they are up to date."""
    installed = WEB / "node_modules" / ".package-lock.json"
    if not installed.is_file() or installed.stat().st_mtime < (WEB / "package-lock.json").stat().st_mtime:
        _run_npm("ci", "--no-fund", "--no-audit")


def _run_npm(*arguments: str) -> None:
    """Run npm in the client's folder. Raises: OperatorError."""
    if shutil.which("npm") is None:
        raise OperatorError("The web client needs Node.js 26 or later (https://nodejs.org) on the PATH.")
    environment = os.environ | {"PYTHON": sys.executable}
    if subprocess.run(
        ["npm", *arguments], cwd=WEB, env=environment, stdout=sys.stderr, check=False
    ).returncode:
        raise OperatorError(
            f"In web/, `npm {' '.join(arguments).removesuffix(' --')}` failed. Its output above says why."
        )


def main(arguments: Sequence[str]) -> int:
    """Build the client, or with `--check` run its checks and compare `web/dist` with a new build."""
    try:
        if "--check" not in arguments:
            build()
            return 0
        problems = check()
    except OperatorError as error:
        print(error, file=sys.stderr)
        return 1
    for problem in problems:
        print(problem, file=sys.stderr)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
