"""Carries out the actions of the plan: as HTTP requests, or as messages of a department."""

from typing import Any

from contracts.department import (
    AskExtension,
    AskSuspension,
    CompleteOrder,
    CompletePart,
    ReturnOrder,
    SignOrder,
)
from contracts.dispatch.commands import StatementKind
from demo.conference import Conference
from demo.departments import Departments
from demo.plans.case_builder import DISPATCHER
from demo.plans.planned_case import Action, ActionKind, PlannedCase
from demo.plans.slots import Slot
from demo.users import API, Users, needs_confirmation

# Requests about a case, by the last part of their path.
_TO_CASE = {
    ActionKind.WITHDRAW: "withdrawal",
    ActionKind.ASK: "question",
    ActionKind.ANSWER: "answer",
    ActionKind.CLASSIFY: "classification",
    ActionKind.REFUSE: "refusal",
    ActionKind.ACCEPT_PETITION: "petition/acceptance",
    ActionKind.MEET: "mediation/meetings",
    ActionKind.CONCLUDE: "conclusion",
    ActionKind.KEPT: "follow-up",
    ActionKind.BROKEN: "follow-up",
    ActionKind.PASS_CHECK: "checks",
    ActionKind.FAIL_CHECK: "checks/failed",
    ActionKind.ATTEMPT: "visits/attempts",
    ActionKind.UNREACHABLE: "visits/unreachable",
    ActionKind.SATISFIED: "visits/satisfied",
    ActionKind.DISSATISFIED: "visits/dissatisfied",
    ActionKind.REOPEN: "reopening",
    ActionKind.ARCHIVE: "archive",
}
# Decisions of the dispatcher about an order, by the last part of their path.
_TO_ORDER = {
    ActionKind.RECALL: "recall",
    ActionKind.REDIRECT: "redirection",
    ActionKind.GRANT_EXTENSION: "extension/grant",
    ActionKind.DENY_EXTENSION: "extension/denial",
    ActionKind.GRANT_SUSPENSION: "suspension/grant",
    ActionKind.DENY_SUSPENSION: "suspension/denial",
    ActionKind.RESUME: "resumption",
}
_WITH_EVIDENCE = frozenset({ActionKind.REPORT, ActionKind.PASS_CHECK, ActionKind.FAIL_CHECK})
_STATEMENTS = {
    ActionKind.RETURN: (ReturnOrder.type, StatementKind.RETURN, ("suggested",)),
    ActionKind.ASK_EXTENSION: (AskExtension.type, StatementKind.EXTENSION, ("days",)),
}
_RESULTS = {ActionKind.COMPLETE: CompleteOrder.type, ActionKind.COMPLETE_PART: CompletePart.type}
_PARTIES = ("甲方(虚构)", "乙方(虚构)")
JSON = dict[str, Any]


class ActionExecutor:
    """Executes planned actions, and remembers the case ids that the API returns."""

    def __init__(self, users: Users, departments: Departments, *, run: str, timeout_s: float) -> None:
        self._users = users
        self._departments = departments
        self._run = run
        self._timeout_s = timeout_s
        self._case_ids: dict[str, str] = {}
        self._parties: dict[str, list[str]] = {}
        self._conference = Conference(users, run=run)

    def prepare(self, case: PlannedCase, number: int) -> None:
        """Sign the user in and upload the evidence of an action ahead of time."""
        action = case.actions[number]
        self._users.token(action.by)
        self._upload_pictures(action.by, (*action.evidence_before, *action.evidence))

    def execute(self, case: PlannedCase, number: int, slot: Slot) -> None:
        """Carry out one action of a case; repeating the action changes nothing.

        Raises: RefusedError, OSError, OperatorError.
        """
        action = case.actions[number]
        key = f"{self._run}:{case.key}:{number}"
        match action.kind:
            case ActionKind.REPORT:
                receipt = self._post("/cases", self._build_body(action), action.by, key)
                self._case_ids[case.key] = receipt["case_id"]
                if needs_confirmation(action.body, receipt):
                    chosen = {"category": action.body["category"]}
                    self._post(
                        f"{self._get_case_path(case)}/classification", chosen, DISPATCHER, f"{key}:read"
                    )
            case ActionKind.SPOT:
                self._case_ids[case.key] = self._settle_on_spot(action, key)
            case ActionKind.MEDIATE_AT_DOOR:
                body = action.body | {"parties": self._record_parties(case, action.by, key)}
                self._case_ids[case.key] = self._post("/disputes", body, action.by, key)["case_id"]
            case ActionKind.OPEN_MEDIATION:
                parties = [
                    {"person_id": each, "agrees": True} for each in self._record_parties(case, action.by, key)
                ]
                self._post(
                    f"{self._get_case_path(case)}/mediation",
                    action.body | {"parties": parties},
                    action.by,
                    key,
                )
            case ActionKind.MERGE:
                master = self._case_ids[str(action.case)]
                self._post(f"{self._get_case_path(case)}/merge", {"master": master}, action.by, key)
            case ActionKind.ADOPT | ActionKind.DECLINE:
                item = self._conference.find_item(self._case_ids[case.key], action.cycle, slot)
                self._post(f"{item}/{action.kind.value}", action.body, action.by, key)
            case kind if kind in _TO_CASE:
                self._post(
                    f"{self._get_case_path(case)}/{_TO_CASE[kind]}", self._build_body(action), action.by, key
                )
            case _:
                self._execute_on_order(case, action, key)

    def _execute_on_order(self, case: PlannedCase, action: Action, key: str) -> None:
        """Carry out an action that concerns the case's work order."""
        order = self._departments.wait_for_order(
            action.lead, self._case_ids[case.key], action.cycle, within_s=self._timeout_s
        )
        match action.kind:
            case ActionKind.EXCUSE_PART:
                body = {"reason": action.body["reason"]}
                self._post(f"/orders/{order}/parts/{action.body['department']}/excuse", body, action.by, key)
            case kind if kind in _TO_ORDER:
                self._post(f"/orders/{order}/{_TO_ORDER[kind]}", action.body, action.by, key)
            case ActionKind.SIGN:
                self._send_department_message(action, SignOrder.type, order, {})
            case ActionKind.ASK_SUSPENSION:
                self._send_department_message(action, AskSuspension.type, order, action.body)
            case kind if kind in _STATEMENTS:
                self._submit_statement(action, order, key)
            case _:
                self._submit_result(action, order, key)

    def _record_parties(self, case: PlannedCase, who: str, key: str) -> list[str]:
        """Return the parties to a dispute, who are noted by name: most communities have no register here."""
        if case.key not in self._parties:
            self._parties[case.key] = [
                self._post("/people/callers/notes", {"name": name}, who, f"{key}:{number}")["caller"]
                for number, name in enumerate(_PARTIES)
            ]
        return self._parties[case.key]

    def _submit_statement(self, action: Action, order: str, key: str) -> None:
        message, kind, fields = _STATEMENTS[action.kind]
        body = {name: value for name, value in action.body.items() if name not in fields}
        path = f"/department/orders/{order}/statements"
        receipt = self._post(path, {"kind": kind.value} | body, action.by, key)
        categorised = {"statement_id": receipt["statement_id"], "statement_sha256": receipt["sha256"]}
        self._send_department_message(
            action, message, order, categorised | {name: action.body[name] for name in fields}
        )

    def _submit_result(self, action: Action, order: str, key: str) -> None:
        path = f"/department/orders/{order}/results"
        receipt = self._post(
            path,
            action.body | {"evidence": self._upload_pictures(action.by, action.evidence)},
            action.by,
            key,
        )
        categorised = {"result_id": receipt["result_id"], "result_sha256": receipt["sha256"]}
        self._send_department_message(action, _RESULTS[action.kind], order, categorised)

    def _settle_on_spot(self, action: Action, key: str) -> str:
        """Report a case that was settled on the spot, and return its id."""
        evidence = {
            name: self._upload_pictures(action.by, which)
            for name, which in (("before", action.evidence_before), ("after", action.evidence))
        }
        return str(self._post("/cases/on-the-spot", action.body | evidence, action.by, key)["case_id"])

    def _send_department_message(self, action: Action, kind: str, order: str, data: JSON) -> None:
        self._departments.send(action.by, kind, order, {"order_id": order} | data)

    def _build_body(self, action: Action) -> JSON:
        return action.body | (
            {"evidence": self._upload_pictures(action.by, action.evidence)}
            if action.kind in _WITH_EVIDENCE
            else {}
        )

    def _upload_pictures(self, who: str, names: tuple[str, ...]) -> list[str]:
        """Return the media ids of the named pictures, uploading them as this user if necessary."""
        return [self._users.upload_id(who, name) for name in names]

    def _get_case_path(self, case: PlannedCase) -> str:
        return f"/cases/{self._case_ids[case.key]}"

    def _post(self, path: str, body: JSON, who: str, key: str) -> JSON:
        return self._users.client.post(f"{API}{path}", body, token=self._users.token(who), key=key)
