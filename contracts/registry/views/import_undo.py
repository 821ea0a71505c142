"""Views of recent imports, and of what undoing one would do."""

from datetime import datetime
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec

from contracts.limits import described
from contracts.registry.views.people import ImportKind


class UndoState(StrEnum):
    """The state of a request to undo an import."""

    QUEUED = "queued"  # 撤销中
    DONE = "done"  # 已撤销
    FAILED = "failed"  # 未能撤销，登记未变


class KeptReason(StrEnum):
    """Why a record is not put back as it was before an import."""

    EDITED = "edited"  # 之后修改过
    LATER_IMPORT = "later_import"  # 之后的导入改过
    MOVED = "moved"  # 之后搬家或迁出
    SIGNED_IN = "signed_in"  # 登录过
    VISITED = "visited"  # 有走访或关怀记录
    ON_ROLL = "on_roll"  # 已列入投票名册
    OWNS_PROPERTY = "owns_property"  # 登记为产权人
    PHONE_CONFIRMED = "phone_confirmed"  # 电话已核实
    CONFLICT = "conflict"  # 原来的户主、证件号或住址已不可用
    IN_USE = "in_use"  # 其他记录用到


class UndoCounts(msgspec.Struct, frozen=True, kw_only=True):
    """What an undoing does, or did."""

    removed: Annotated[int, described("Persons whom the import added.")] = 0
    restored: Annotated[int, described("Persons who get earlier values back.")] = 0
    units: Annotated[int, described("Property units that are removed or get their earlier owners.")] = 0
    homes: Annotated[int, described("Homes that the import added and that are unused.")] = 0
    buildings: Annotated[int, described("Buildings that the import added and that are unused.")] = 0
    vacancies: Annotated[int, described("Flats whose mark as empty is put back or taken away.")] = 0
    kept: Annotated[int, described("Records that stay, wholly or in part.")] = 0


class KeptRecord(msgspec.Struct, frozen=True, kw_only=True):
    """A person, a unit or a place that an undoing leaves, wholly or in part."""

    name: Annotated[str | None, described("A person's masked name; null for a unit or a place.")]
    address: str
    reason: KeptReason
    withdrawn: Annotated[
        tuple[str, ...], described("What is taken back all the same: `phone`, `facts` or `details`.")
    ] = ()


class UndoPreview(msgspec.Struct, frozen=True, kw_only=True):
    """What undoing an import would do now. `kept` has the first 500 of `counts.kept`, persons first."""

    counts: UndoCounts
    kept: tuple[KeptRecord, ...]


class UndoView(msgspec.Struct, frozen=True, kw_only=True):
    """A request to undo an import: who made it, and what it did."""

    requested_at: datetime
    requested_by: str | None
    state: UndoState
    counts: UndoCounts | None


class RecentImport(msgspec.Struct, frozen=True, kw_only=True):
    """An import that changed the register, with the requests to undo it, oldest first."""

    import_id: UUID
    kind: ImportKind
    imported_at: datetime
    imported_by: str | None
    added: int
    changed: int
    undo_until: datetime
    may_undo: Annotated[bool, described("Whether anything is left that the caller may undo.")]
    undos: tuple[UndoView, ...]


class RecentImports(msgspec.Struct, frozen=True, kw_only=True):
    """Imports, newest first. `preview` is set if one that may be undone was asked for."""

    items: tuple[RecentImport, ...]
    more: bool = False
    preview: UndoPreview | None = None
