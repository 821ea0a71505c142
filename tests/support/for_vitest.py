"""`python -m tests.support.for_vitest NAME` prints the server's values as JSON, for `web/tests/python.ts`."""

import re
import sys
from importlib import import_module
from typing import Any

import msgspec
from qiaotou_verifier.bundle import Bundle

from chassis.health import HealthChecks
from contracts.terms import TERMS
from gateway.manual.pages import FOLDER
from gateway.manual.screens import load_screens
from gateway.master import CHECKS
from gateway.site.rates import FIGURES
from gateway.site.words import TEXTS
from ops.cell import REPOSITORY
from services.intake.case.lifecycle.guards import REACH_M
from services.intake.case.model.states import RECORDED_AS, Step
from tests.support.ballots import a_bundle
from tests.support.box_bundles import a_committee, a_question, all_in_favour, with_minimum
from tests.support.tampering import ELECTION, a_secret_bundle

IN_BOTH_LANGUAGES = re.compile(r"[\u3400-\u9fff]。 [A-Z\"]")
# In italics in English; in Chinese, what the reader is told to tap or choose.
LABEL = re.compile(r"(?<![*`\w])\*([A-Z][^*]+)\*(?!\*)|[点选](?:“|\*\*)([^”*…]+)")


def find_stored_sentences() -> set[str]:
    """Return the constants of intake and dispatch that have a sentence in both languages."""
    modules = (
        import_module(".".join(file.relative_to(REPOSITORY).with_suffix("").parts))
        for name in ("intake", "dispatch")
        for file in (REPOSITORY / "services" / name).rglob("*.py")
        if IN_BOTH_LANGUAGES.search(file.read_text("utf-8"))
    )
    values = (value for module in modules for value in vars(module).values())
    return {each for each in values if isinstance(each, str) and IN_BOTH_LANGUAGES.search(each)}


def find_labels_of_manual() -> set[str]:
    """Return the labels that the manual quotes, except those of the public site and the dashboards."""
    elsewhere = "".join(
        (REPOSITORY / name).read_text("utf-8") for name in ("gateway/site/texts.yml", "deploy/panels.py")
    )
    labels = (
        " ".join(label.split())
        for page in FOLDER.glob("*.md")
        for english, chinese in LABEL.findall(page.read_text("utf-8"))
        for label in (english or chinese).split("›")
    )
    return {each for each in labels if each not in elsewhere}


def collect_shared_values() -> dict[str, Any]:
    """Return what the client has to agree with."""
    glossary = (REPOSITORY / "docs/reference/glossary.md").read_text("utf-8")
    states = TERMS.life_cycles["case"].states
    return {
        "figures": {
            figure: {"name": each.name, "formula": each.formula, "counts": each.counts}
            for figure, each in FIGURES.items()
        },
        "texts": TEXTS,
        "states": {state: TEXTS.get(f"case_{state}", name) for state, name in states.items()},
        "glossaryOfFigures": glossary.split("## Figures")[1].split("\n## ")[0],
        "recordedSteps": {*Step} - {*RECORDED_AS},
        "healthChecks": {*HealthChecks().get_checks(), *CHECKS, "relays"},
        "reachM": REACH_M,
        "storedSentences": find_stored_sentences(),
        "screensOfManual": list(load_screens()),
        "labelsOfManual": find_labels_of_manual(),
    }


def make_bundles() -> dict[str, Any]:
    """Return published bundles, with the digest and the first receipt of the secret one."""
    secret = a_secret_bundle()
    return {
        "secret": secret,
        "digest": Bundle(secret).digest,
        "receipt": Bundle(secret).receipts[0].hex(),
        "election": a_bundle(ELECTION),
        "byBox": a_committee(),
        "withSubtotal": a_question(all_in_favour(13, online=3)),
        "withDestroyed": with_minimum(a_question(all_in_favour(13)), 3),
    }


if __name__ == "__main__":
    produce = {"shared": collect_shared_values, "bundles": make_bundles}[sys.argv[1]]
    sys.stdout.buffer.write(msgspec.json.encode(produce()))
