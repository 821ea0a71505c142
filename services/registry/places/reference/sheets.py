"""Recognises the kinds of sheet that districts keep in forms of their own."""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.tables.errors import InvalidFile
from chassis.tables.heading import Layout
from chassis.tables.matching import Match, match_file
from chassis.tables.reader import Table, build_aligned_table
from contracts.registry.commands.reference import LoadReference
from contracts.registry.views.reference import ReferenceSheet
from services.registry.places.reference.draft import Draft
from services.registry.places.reference.faulty_rows import load_or_list_faults
from services.registry.places.reference.loaded import Loaded
from services.registry.places.reference.tables import MAX_BYTES


class SheetKind(NamedTuple):
    """A kind of sheet. `fits` says whether a file is of this kind, if the operator has not said so."""

    name: ReferenceSheet
    layout: Layout
    fits: Callable[[Match], bool]
    load: Callable[[Table, LoadReference, Draft, UnitOfWork], Loaded]
    max_rows: int = 10_000


def load_sheet(
    kinds: Iterable[SheetKind], command: LoadReference, draft: Draft, uow: UnitOfWork
) -> Loaded | None:
    """Load a file as the stated kind, or as the first that fits; return None if none does.

    Raises: InvalidFile, InvalidReference.
    """
    if len(command.content) > MAX_BYTES:
        raise InvalidFile("too_large")
    for kind in kinds:
        if command.holds not in (None, kind.name):
            continue
        match = match_file(
            command.content, kind.layout, command.choice, remembered={}, max_rows=kind.max_rows
        )
        if command.holds is None and not kind.fits(match):
            continue
        if command.choice.ask and not match.is_settled:
            loaded = Loaded()
        else:
            loaded = _load(kind, build_aligned_table(match, max_rows=kind.max_rows), command, draft, uow)
        return loaded._replace(outcome=replace(loaded.outcome, holds=kind.name, match=match.view()))
    return None


def _load(kind: SheetKind, table: Table, command: LoadReference, draft: Draft, uow: UnitOfWork) -> Loaded:
    return load_or_list_faults(table, lambda rows: kind.load(rows, command, draft, uow))
