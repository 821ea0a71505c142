"""The web client knows every sentence that the services write in two languages, and so shows one of them."""

import re
from importlib import import_module
from pathlib import Path

ROOT = Path(__file__).parents[3]
IN_BOTH = re.compile(r"[\u3400-\u9fff]。 [A-Z\"]")


def test_the_client_lists_exactly_the_sentences_that_intake_and_dispatch_write() -> None:
    sources = (each for name in ("intake", "dispatch") for each in (ROOT / "services" / name).rglob("*.py"))
    modules = (
        import_module(".".join(each.relative_to(ROOT).with_suffix("").parts))
        for each in sources
        if IN_BOTH.search(each.read_text())
    )
    values = (value for module in modules for value in vars(module).values() if isinstance(value, str))
    listed = re.findall(r"^  '(.*)',$", (ROOT / "web/src/words/stored.ts").read_text(), re.MULTILINE)
    assert set(listed) == {each for each in values if IN_BOTH.search(each)}
