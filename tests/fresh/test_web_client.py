"""The web client passes its checks, and its committed build is current and small."""

import gzip
import re
import subprocess
from pathlib import Path

import pytest

from ops.errors import OperatorError
from tools.web import CHECKS, DIST, WEB, find_stale_files, prepare, run_script

PHONE_GZIP_KB, REPORT_FORM_GZIP_KB, DESK_GZIP_KB = 70, 80, 135
PHONE_SCRIPTS, REPORT_FORM_SCRIPTS, DESK_SCRIPTS = 4, 7, 25
(ASSETS,) = (DIST / "assets").iterdir()


def first_load(*pages: str) -> dict[str, int]:
    """Return the compressed size of each script that pages need, with the entry."""
    entry = re.findall(r"/assets/\w+/([\w.-]+\.js)", (DIST / "index.html").read_text(encoding="utf-8"))
    queue, sizes = [*entry, *pages], dict[str, int]()
    while queue:
        name = queue.pop()
        if name in sizes:
            continue
        content = (ASSETS / name).read_bytes()
        sizes[name] = len(gzip.compress(content, 9))
        imports = re.findall(rb'from\s*"\./([\w.-]+\.js)"|import\s*"\./([\w.-]+\.js)"', content)
        queue += [(first or second).decode() for first, second in imports]
    assert len(sizes) > len(entry)
    return sizes


def first_load_kb(*pages: str) -> float:
    return sum(first_load(*pages).values()) / 1024


def built(name: str) -> Path:
    """Return the one file of a module: of two with the same name, the wrong one might be measured."""
    (file,) = ASSETS.glob(f"{name}-*.js")
    return file


def report_form() -> str:
    (form,) = (each for each in ASSETS.glob("Report-*.js") if b"forOther" in each.read_bytes())
    return form.name


def script_of(component: str) -> str:
    """Return the script that holds a component, which may be that of a group."""
    (file,) = (each for each in ASSETS.glob("*.js") if f"__name:`{component}`".encode() in each.read_bytes())
    return file.name


def desk_pages() -> list[str]:
    pages = re.findall(r"import\([`\"']\./([\w.-]+\.js)", built("desks").read_text(encoding="utf-8"))
    assert len(pages) > 40
    return pages


@pytest.fixture(scope="module")
def prepared() -> None:
    prepare()


@pytest.mark.usefixtures("prepared")
@pytest.mark.parametrize("script", CHECKS)
def test_the_source_passes(script: str, capfd: pytest.CaptureFixture[str]) -> None:
    try:
        run_script(script)
    except OperatorError:
        # A long log is cut off, so the failure itself says what went wrong.
        said = re.sub(r"\x1b\[[\d;]*m", "", capfd.readouterr().err).splitlines()
        causes = [line for line in said if re.search(r"FAIL|Error\b|\berror\b|originated in", line)]
        pytest.fail("\n".join([*causes[:20], "…", *said[-80:]]), pytrace=False)


@pytest.mark.usefixtures("prepared")
def test_lint_refuses_cycles_and_imports_across_layers(tmp_path: Path) -> None:
    sources = {
        "desk/Page.vue": "<script setup>import './list'; import '../ui/allowed'</script>",
        "desk/list.ts": "import './Page.vue'",
        "phone/sideways.ts": "import '../desk/list'",
        "ui/upward.ts": "import('../desk/list')",
        "ui/allowed.ts": "",
    }
    for name, source in sources.items():
        (tmp_path / "src" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "src" / name).write_text(source)
    command = [WEB / "node_modules/.bin/depcruise", "src", "--config", WEB / ".dependency-cruiser.js"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode
    assert sorted(re.findall(r"(cycle|layers): src/(\w+)", re.sub(r"\x1b\[\d+m", "", done.stdout))) == [
        ("cycle", "desk"),
        ("layers", "phone"),
        ("layers", "ui"),
    ]


def test_the_lock_file_names_no_registry() -> None:
    assert '"resolved"' not in (WEB / "package-lock.json").read_text(encoding="utf-8")


@pytest.mark.usefixtures("prepared")
def test_the_committed_client_is_what_its_source_makes() -> None:
    assert find_stale_files() == []


def test_the_first_page_of_the_phone_is_at_most_70_kb_of_compressed_javascript() -> None:
    """What a phone fetches before it shows the community, a doorway's page or the sign-in."""
    pages = script_of("MyCommunity"), script_of("DoorwayPage"), built("SignIn").name
    assert {page: size for page in pages if (size := first_load_kb(page)) > PHONE_GZIP_KB} == {}


@pytest.mark.parametrize("page", ["MyCommunity", "DoorwayPage"])
def test_the_first_page_of_a_resident_needs_at_most_4_scripts(page: str) -> None:
    """The entry has three. With a fifth, the request for the account would wait for a new connection."""
    assert len(first_load(script_of(page))) <= PHONE_SCRIPTS


def test_the_report_form_is_at_most_80_kb_of_compressed_javascript() -> None:
    assert first_load_kb(report_form()) <= REPORT_FORM_GZIP_KB


def test_the_report_form_needs_at_most_7_scripts() -> None:
    """Without HTTP/2, every six files cost a round trip. `web/scripts/chunks.mjs` groups them."""
    assert len(first_load(report_form())) <= REPORT_FORM_SCRIPTS


def test_the_first_page_of_any_desk_is_at_most_135_kb_of_compressed_javascript() -> None:
    sizes = {page: first_load_kb(built("Desk").name, page) for page in desk_pages()}
    assert {page: size for page, size in sizes.items() if size > DESK_GZIP_KB} == {}


def test_the_first_page_of_any_desk_needs_at_most_25_scripts() -> None:
    counts = {page: len(first_load(built("Desk").name, page)) for page in desk_pages()}
    assert {page: count for page, count in counts.items() if count > DESK_SCRIPTS} == {}
