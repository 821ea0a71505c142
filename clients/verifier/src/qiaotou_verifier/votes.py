"""Verifies a vote's bundle, also against a key, a notice board or receipts if given."""

from collections.abc import Callable, Iterable, Iterator
from enum import StrEnum
from functools import partial
from itertools import islice
from typing import NamedTuple

from qiaotou_verifier import boxes, leaves
from qiaotou_verifier.bundle import Bundle, Object, hashes_of
from qiaotou_verifier.corrections import replaced
from qiaotou_verifier.leaves import Fault, fault
from qiaotou_verifier.rules import Unjudgeable
from qiaotou_verifier.vote_checks import BOXES, CHECKS

_MOST_NAMED = 20


class State(StrEnum):
    """The result of a check."""

    HOLDS = "holds"
    FAILS = "fails"
    NOT_DONE = "not_done"


class Line(NamedTuple):
    """One line of the report: a check, its result, and its faults or confirmed facts."""

    check: str
    state: State
    texts: list[Fault]


class Kept(NamedTuple):
    """A receipt (hex) that a voter has saved, with the ballot's leaf if the client saved that too."""

    receipt: str
    leaf: Object | None = None


class Asked(NamedTuple):
    """The values from outside the bundle that the user wants it checked against.

    `key` is the district's public key in hex. `printed` has the values on the notice board as (name, value)
    pairs; the names are `root` (of the ballots), `digest` (of the bundle), `roll_root` and `rule_hash`.
    `receipts` are voters' receipts. `earlier` has the digests of bundles that were published before this
    bundle.
    """

    key: str | None = None
    printed: tuple[tuple[str, str], ...] = ()
    receipts: tuple[Kept, ...] = ()
    earlier: tuple[str, ...] = ()


class VoteReport(NamedTuple):
    """The results of all checks, and the digest of the bundle."""

    lines: list[Line]
    digest: str

    @property
    def holds(self) -> bool:
        """Whether no check failed."""
        return all(line.state is not State.FAILS for line in self.lines)


def verify_vote(bundle: Bundle, asked: Asked | None = None) -> VoteReport:
    """Recompute a vote from its bundle."""
    asked = asked or Asked()
    signature, *inner = (
        _run_check(each.name, partial(each.faults, bundle), partial(each.facts, bundle)) for each in CHECKS
    )
    lines = [signature, _check_key(bundle, asked), _check_notice_board(bundle, asked), *inner]
    if boxes.has_boxes(bundle):
        lines.append(_run_check(BOXES.name, partial(BOXES.faults, bundle), partial(BOXES.facts, bundle)))
        lines.append(Line("papers", State.NOT_DONE, [fault("sums_not_papers")]))
    lines += [_check_earlier_bundle(bundle, digest.lower()) for digest in asked.earlier]
    if asked.receipts and bundle.ballots is None:
        lines += [Line("receipt", State.NOT_DONE, [fault("ballots_not_public")]) for _ in asked.receipts]
    elif boxes.hides_online_ballots(bundle):
        lines += [_check_unlisted_receipt(kept, fault("online_in_subtotal")) for kept in asked.receipts]
    elif not bundle.ballots and (destroyed := boxes.count_destroyed(bundle)):
        why = fault("online_destroyed", number=destroyed)
        lines += [_check_unlisted_receipt(kept, why) for kept in asked.receipts]
    elif asked.receipts:
        known = _ballots_by_receipt(bundle)
        lines += [_check_receipt(kept, known) for kept in asked.receipts]
    return VoteReport(lines, bundle.digest)


def _check_key(bundle: Bundle, asked: Asked) -> Line:
    if asked.key is None:
        return Line("key", State.NOT_DONE, [fault("no_key")])
    found = bundle.content.get("key")
    if found != asked.key.lower():
        return Line("key", State.FAILS, [fault("other_key", key=found)])
    return Line("key", State.HOLDS, [fault("known_key")])


def _check_notice_board(bundle: Bundle, asked: Asked) -> Line:
    if not asked.printed:
        return Line("board", State.NOT_DONE, [fault("nothing_printed")])
    found = {
        "root": bundle.content.get("ballots_root"),
        "digest": bundle.digest,
        "roll_root": bundle.content["roll"].get("root"),
        "rule_hash": bundle.content.get("rule_hash"),
    }

    def faults() -> Iterator[Fault]:
        for name, printed in asked.printed:
            if "".join(printed.lower().split()) != found[name]:
                yield fault("not_as_printed", name=name, printed=printed, found=found[name])

    names = ", ".join(name for name, _ in asked.printed)
    return _run_check("board", faults, lambda: fault("as_printed", names=names))


def _check_earlier_bundle(bundle: Bundle, digest: str) -> Line:
    def faults() -> Iterator[Fault]:
        if digest not in {bundle.digest, *replaced(bundle)}:
            yield fault("replaced_silently", digest=digest)

    same = digest == bundle.digest
    return _run_check(
        "earlier", faults, lambda: fault("still_valid" if same else "replaced_by_decision", digest=digest)
    )


def _ballots_by_receipt(bundle: Bundle) -> dict[str, Object]:
    return {receipt.hex(): leaf for receipt, leaf in zip(bundle.receipts, bundle.ballots or (), strict=True)}


def _receipt_faults(kept: Kept) -> Iterator[Fault]:
    """Yield what is wrong with a receipt whatever the bundle holds."""
    receipt = kept.receipt.lower()
    if not leaves.is_hash(receipt):
        yield fault("receipt_form", receipt=receipt[:80])
    elif kept.leaf is not None and (found := hashes_of([kept.leaf])[0].hex()) != receipt:
        yield fault("receipt_swapped", receipt=receipt, found=found)


def _check_unlisted_receipt(kept: Kept, why: Fault) -> Line:
    """Check a receipt by itself, since the bundle lists no ballots to look it up in, for the reason `why`."""
    if faults := list(_receipt_faults(kept)):
        return Line("receipt", State.FAILS, faults)
    return Line("receipt", State.NOT_DONE, [why])


def _check_receipt(kept: Kept, known: dict[str, Object]) -> Line:
    receipt = kept.receipt.lower()

    def faults() -> Iterator[Fault]:
        yield from _receipt_faults(kept)
        if leaves.is_hash(receipt) and receipt not in known:
            yield fault("receipt_missing", receipt=receipt)

    return _run_check(
        "receipt",
        faults,
        lambda: fault("included", receipt=receipt, choice=", ".join(known[receipt]["choice"]) or "-"),
    )


def _run_check(check: str, faults: Callable[[], Iterable[Fault]], facts: Callable[[], Fault]) -> Line:
    try:
        found = list(faults())
        if not found:
            return Line(check, State.HOLDS, [facts()])
    except (KeyError, TypeError, ValueError, AttributeError, IndexError, Unjudgeable) as error:
        found = [fault("malformed", where=f"{type(error).__name__} {error}"[:120])]
    more = [fault("and_more", number=len(found) - _MOST_NAMED)] if len(found) > _MOST_NAMED else []
    return Line(check, State.FAILS, [*islice(found, _MOST_NAMED), *more])
