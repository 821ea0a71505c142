"""The commentary of `./qiaotou demo --live`: one line for each event."""

import threading
from typing import Any, NamedTuple

from rich.cells import set_cell_size
from rich.console import Console
from rich.markup import escape

from contracts.department import OrderChanged, OrderOffered
from contracts.registry.events import Tier
from demo.plans.planned_case import SENT_BY_DEPARTMENTS, Action, ActionKind, PlannedCase
from demo.plans.slots import Slot
from services.registry.places.reference_data import ReferenceData

_VIA_BUS = " [dim]AMQP[/dim]"
# By kind of action: the step of the closed loop, and its name in Chinese and English.
_WORDS: dict[ActionKind, tuple[str, str, str]] = {
    ActionKind.REPORT: ("上报", "上报", "reports"),
    ActionKind.SPOT: ("结案", "当场解决", "settles on the spot"),
    ActionKind.WITHDRAW: ("上报", "撤回", "withdraws"),
    ActionKind.ASK: ("上报", "请补充", "asks the reporter"),
    ActionKind.ANSWER: ("上报", "补充", "answers"),
    ActionKind.CLASSIFY: ("分类", "分类", "classifies"),
    ActionKind.REFUSE: ("分类", "不予受理", "refuses"),
    ActionKind.MERGE: ("分类", "并案", "merges"),
    ActionKind.SIGN: ("处置", "签收", "signs"),
    ActionKind.RETURN: ("处置", "退回", "returns"),
    ActionKind.RECALL: ("处置", "收回", "recalls"),
    ActionKind.REDIRECT: ("处置", "改派", "redirects"),
    ActionKind.ASK_EXTENSION: ("处置", "申请延期", "asks for time"),
    ActionKind.GRANT_EXTENSION: ("处置", "准予延期", "grants time"),
    ActionKind.DENY_EXTENSION: ("处置", "不予延期", "denies time"),
    ActionKind.ASK_SUSPENSION: ("处置", "申请挂起", "asks to suspend"),
    ActionKind.GRANT_SUSPENSION: ("处置", "准予挂起", "suspends"),
    ActionKind.DENY_SUSPENSION: ("处置", "不予挂起", "does not suspend"),
    ActionKind.RESUME: ("处置", "恢复", "resumes"),
    ActionKind.COMPLETE_PART: ("处置", "协办办结", "does its part"),
    ActionKind.EXCUSE_PART: ("处置", "协办免办", "excuses"),
    ActionKind.COMPLETE: ("反馈", "办结反馈", "answers"),
    ActionKind.MEDIATE_AT_DOOR: ("处置", "当场调解", "mediates at the door"),
    ActionKind.ACCEPT_PETITION: ("处置", "受理信访", "accepts the petition"),
    ActionKind.OPEN_MEDIATION: ("处置", "受理调解", "takes up the dispute"),
    ActionKind.MEET: ("处置", "调解", "meets the parties"),
    ActionKind.CONCLUDE: ("反馈", "作出结论", "concludes"),
    ActionKind.KEPT: ("反馈", "已落实", "has asked: it holds"),
    ActionKind.BROKEN: ("反馈", "协议未履行", "has asked: broken"),
    ActionKind.PASS_CHECK: ("反馈", "核查通过", "has looked: done"),
    ActionKind.FAIL_CHECK: ("反馈", "核查不通过", "has looked: not done"),
    ActionKind.ATTEMPT: ("反馈", "未接通", "calls in vain"),
    ActionKind.UNREACHABLE: ("结案", "未联系上", "cannot reach anybody"),
    ActionKind.SATISFIED: ("结案", "回访满意", "hears: content"),
    ActionKind.DISSATISFIED: ("反馈", "回访不满意", "hears: not content"),
    ActionKind.ADOPT: ("反馈", "会议决议", "resolves"),
    ActionKind.DECLINE: ("结案", "不再办理", "declines"),
    ActionKind.REOPEN: ("反馈", "重新办理", "reopens"),
    ActionKind.ARCHIVE: ("归档", "归档", "seals and archives"),
}
_COLOURS = {
    "上报": "cyan",
    "分类": "blue",
    "处置": "yellow",
    "反馈": "magenta",
    "结案": "green",
    "归档": "white",
}
# Their reasons are codes, not text.
_REASON_IS_CODE = frozenset({ActionKind.REFUSE, ActionKind.ASK_SUSPENSION})
_SETBACKS = frozenset({ActionKind.RETURN, ActionKind.FAIL_CHECK, ActionKind.DISSATISFIED, ActionKind.REOPEN})
_ROLES = {
    "worker": "网格员 grid worker",
    "clerk": "服务中心工作人员 clerk",
    "resident": "居民 resident",
    "hotline": "热线 hotline",
    "dispatcher": "调度员 dispatcher",
    "archivist": "档案员 archivist",
    "inspector": "督查员 inspector",
}


class Names(NamedTuple):
    """The Chinese names of grids, categories and departments, by code."""

    grids: dict[str, str]
    categories: dict[str, str]
    departments: dict[str, str]

    @classmethod
    def of(cls, data: ReferenceData) -> Names:
        """Read the names from the reference data."""
        return cls(
            {place.code: place.name_zh for place in data.places if place.tier is Tier.GRID},
            {each.code: f"{each.name_zh} {each.name_en}" for each in data.categories},
            {each.code: each.name_zh for each in data.departments},
        )


class Commentary:
    """Prints one line for each event, from any thread."""

    def __init__(self, console: Console, names: Names) -> None:
        self._console = console
        self._names = names
        self._lock = threading.Lock()
        self._clock = ""

    def slot_started(self, slot: Slot) -> None:
        """Use this slot's time as the timestamp of the following lines."""
        self._clock = f"{slot.at:%H:%M}"

    def action_done(self, _slot: Slot, case: PlannedCase, action: Action) -> None:
        """Print an action."""
        step, chinese, english = _WORDS[action.kind]
        colour = "red" if action.kind in _SETBACKS else _COLOURS[step]
        details = f"{self._names.grids[case.grid]} · {self._names.categories[case.category]}"
        by_bus = _VIA_BUS if action.kind in SENT_BY_DEPARTMENTS else ""
        self._print(
            f"[{colour}]{_fit_to_width(step, 5)}[/{colour}] {_fit_to_width(self._label_actor(action), 28)} "
            f"[{colour}]{chinese}[/{colour}] {english}{by_bus}  [bold]{details}[/bold]",
            text="" if action.kind in _REASON_IS_CODE else _get_action_text(action),
        )

    def department_received(self, code: str, kind: str, data: dict[str, Any]) -> None:
        """Print an order that has arrived on a department's queue."""
        if kind == OrderOffered.type:
            what = f"派遣 offered: {data['number']} {self._names.categories[data['category']]}"
        elif kind == OrderChanged.type:
            what = f"{data['change']}: {data['number']}"
        else:
            return
        self._print(f"[dim]      → {self._names.departments[code]} department.{code}  {what}[/dim]")

    def _label_actor(self, action: Action) -> str:
        name = self._names.departments.get(action.by)
        return f"{name} {action.by}" if name else _ROLES[action.by.partition("-")[0]]

    def _print(self, line: str, *, text: str = "") -> None:
        words = f"\n{' ' * 13}[dim]{escape(text)}[/dim]" if text else ""
        with self._lock:
            self._console.print(f"[dim]{self._clock}[/dim]  {line}{words}")


def _get_action_text(action: Action) -> str:
    return str(action.body.get("text") or action.body.get("reason", ""))


def _fit_to_width(text: str, width: int) -> str:
    return set_cell_size(text, width)
