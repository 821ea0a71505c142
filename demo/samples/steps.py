"""Takes the steps of the sample cases through the HTTP API, each as the person whose job it is."""

from datetime import timedelta
from functools import partial
from typing import Any

from chassis.data.engine import Database
from demo.district.names import make_caller
from demo.pictures import PAPER
from demo.plans import texts
from demo.plans.sample_case import Turn
from demo.samples.journal import Journal
from demo.samples.orders import find_order_id
from demo.users import API, Users, needs_confirmation

JSON = dict[str, Any]
REPORTS = ("report", "describe", "confide", "spot", "ticket")
_CHANNELS = {"resident": "web", "hotline": "hotline", "clerk": "counter", "worker": "app"}
_CASE, _ORDER = "/cases/{case}", "/department/orders/{order}"
# The role, path and fixed fields of each step.
STEPS: dict[str, tuple[str, str, JSON]] = {
    "report": ("reporter", "/cases", {}),
    "describe": ("reporter", "/cases", {}),
    "confide": ("reporter", "/cases", {"confidential": True}),
    "spot": ("worker", "/cases/on-the-spot", {"confirmed": True}),
    "ticket": ("hotline", "/city-tickets/imports", {"source": "12345热线", "kind": "求助"}),
    "ask": ("dispatcher", f"{_CASE}/question", {"question": "请问一般几点开始响？像是楼里还是楼外传来的？"}),
    "classify": ("dispatcher", f"{_CASE}/classification", {}),
    "refuse": ("dispatcher", f"{_CASE}/refusal", {"reason": "in_court", "channel": "court"}),
    "release": ("dispatcher", f"{_CASE}/media/{{picture}}/release", {}),
    "urge": ("reporter", f"{_CASE}/urging", {}),
    "supervise": ("inspector", f"{_CASE}/supervision", {"text": "群众两次来电，请限期办结并反馈。"}),
    "sign": ("officer", f"{_ORDER}/signature", {}),
    "progress": ("officer", f"{_ORDER}/progress", {"text": "已下达整改通知，住户答应三天内自行清理。"}),
    "extension": ("officer", f"{_ORDER}/extension", {"days": 2, "text": texts.EXTENSION[0]}),
    "suspension": (
        "officer",
        f"{_ORDER}/suspension",
        {"reason": "third_party", "text": "等管线单位完工后再铺路。"},
    ),
    "return": (
        "officer",
        f"{_ORDER}/return",
        {"text": texts.RETURNED[0], "legal_basis": texts.LEGAL_BASIS, "suggested": "ZJJ"},
    ),
    "complete": ("officer", f"{_ORDER}/completion", {}),
    "approve": ("officer", f"{_CASE}/conclusion", {"finding": "approved"}),
    "check": ("verifier", f"{_CASE}/checks", {}),
    "fail": ("verifier", f"{_CASE}/checks/failed", {"reason": texts.CHECK_FAILED[0]}),
    "satisfied": ("caller", f"{_CASE}/visits/satisfied", {"resolved": True, "channel": "phone"}),
    "dissatisfied": (
        "caller",
        f"{_CASE}/visits/dissatisfied",
        {"reason": texts.DISSATISFIED[1], "channel": "phone"},
    ),
    "archive": ("archivist", f"{_CASE}/archive", {}),
}


class TurnTaker:
    """Takes those steps of a turn that the journal does not have yet."""

    def __init__(self, turn: Turn, users: Users, journal: Journal, dispatch: Database) -> None:
        self._dispatch = dispatch
        self._turn = turn
        self._case = turn.case
        self._users = users
        self._journal = journal

    def take(self) -> None:
        """Take the steps. Raises: RefusedError, OSError."""
        for step in self._turn.steps:
            key = self._case.key if step in REPORTS else f"{self._case.key}:{self._turn.at:%m%d%H}:{step}"
            self._journal.once(key, partial(self._send, step, key))

    def _send(self, step: str, key: str) -> str | None:
        """Send a step; for a report, return the id of its case."""
        role, path, fixed = STEPS[step]
        token = self._users.token(self._case.login(self._case.reporter if role == "reporter" else role))
        post = partial(self._users.client.post, token=token, key=f"first:{key}")
        if step == "ticket":
            case, number = self._case, f"RX{self._turn.at:%Y%m%d}{1000 + self._case.number}"
            row = {"number": number, "text": case.text, "place": case.grid, "address": case.location.address}
            post(f"{API}{path}", {"tickets": [fixed | row | make_caller(case.number)]})
            found = self._users.client.get(f"{API}/city-tickets", token=token)["items"]
            return next(str(each["case_id"]) for each in found if each["ticket"] == number)
        if step in REPORTS:
            report = fixed | self._build_report(step)
            receipt = post(f"{API}{path}", report)
            if needs_confirmation(report, receipt):
                path, chosen = (
                    f"{API}/cases/{receipt['case_id']}/classification",
                    {"category": report["category"]},
                )
                self._users.client.post(
                    path, chosen, token=self._users.token("dispatcher"), key=f"first:{key}:read"
                )
            return str(receipt["case_id"])
        ids = {"case": self._journal[self._case.key]}
        if path.startswith(_ORDER):
            ids["order"] = find_order_id(self._dispatch, ids["case"])
        if step == "release":
            is_checked = "check" in self._turn.steps
            (ids["picture"],) = (
                self._upload_photos("worker", "after") if is_checked else self._upload_report_photos()
            )
        post(API + path.format_map(ids), fixed | self._build_fields(step))
        return None

    def _build_report(self, step: str) -> JSON:
        case = self._case
        body = self._build_point() | {
            "grid": case.grid,
            "building": case.building,
            "text": case.text,
            "occurred_at": (self._turn.at - timedelta(minutes=len(case.text))).isoformat(),
        }
        if case.household:
            body["household"] = case.household
        else:
            body["address"] = case.location.address
        if step in {"report", "spot"}:
            body["category"] = case.matter.code
        if step == "spot":
            return body | {
                "before": self._upload_report_photos(),
                "after": self._upload_photos("worker", "after"),
            }
        if step in {"report", "describe"} and case.reporter in {"hotline", "clerk"}:
            body["caller"] = self._note_caller()
        return body | {"channel": _CHANNELS[case.reporter], "evidence": self._upload_report_photos()}

    def _note_caller(self) -> str:
        """Note a caller for departments to ring."""
        body = make_caller(self._case.number)
        token, key = self._users.token("hotline"), f"first:{self._case.key}:caller"
        return str(
            self._users.client.post(f"{API}/people/callers/notes", body, token=token, key=key)["caller"]
        )

    def _build_fields(self, step: str) -> JSON:
        case, at = self._case, self._turn.at
        if step == "complete":
            evidence = self._upload_photos("officer", "done") or [
                self._users.upload_id(case.login("officer"), PAPER)
            ]
            contact = {"at": at.isoformat(), "channel": "phone", "note": texts.TALKED}
            return {"text": case.result, "contact": contact, "evidence": evidence}
        if step in {"check", "fail"}:
            return self._build_point() | {
                "evidence": self._upload_photos("worker", "after" if step == "check" else "still")
            }
        later = (at + timedelta(days=14)).date().isoformat()
        fields: dict[str, JSON] = {
            "approve": {"text": case.result},
            "classify": {"category": case.matter.code},
            "supervise": {"due_on": later},
            "suspension": {"review_on": later},
            "satisfied": {"score": case.score},
        }
        return fields.get(step, {})

    def _build_point(self) -> JSON:
        return {"point": self._case.location.point}

    def _upload_report_photos(self) -> list[str]:
        case = self._case
        # A grid worker has to add a photo, even of these.
        is_hard_to_show = case.matter.picture in {"noise", "rent"}
        has_camera = case.reporter == "worker" or (case.reporter == "resident" and not is_hard_to_show)
        return self._upload_photos(case.reporter, "before") if has_camera else []

    def _upload_photos(self, role: str, stage: str) -> list[str]:
        case = self._case
        name = f"{case.matter.picture}-{stage}{self._turn.at:%m%d%H}-{case.building or case.key}"
        return [self._users.upload_id(case.login(role), name)] if case.matter.visible else []
