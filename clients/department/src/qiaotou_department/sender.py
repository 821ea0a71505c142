"""Builds the department's messages. A repeated message has the same id, and the system handles it once.

A repeat of a refused message is refused again. So the id depends on everything that distinguishes a new
attempt: the step's content, and the order's state or version.
"""

import json
from dataclasses import dataclass
from datetime import UTC, date, datetime
from uuid import UUID, uuid4, uuid5

from qiaotou_department.messages import Message
from qiaotou_department.receipts import Receipt

SIGN = "department.order.sign.v1"
RETURN = "department.order.return.v1"
ASK_EXTENSION = "department.order.ask_extension.v1"
ASK_SUSPENSION = "department.order.ask_suspension.v1"
COMPLETE_PART = "department.order.complete_part.v1"
COMPLETE = "department.order.complete.v1"
RECONCILE = "department.orders.reconcile.v1"

Fields = dict[str, str | int | None]


@dataclass(frozen=True, kw_only=True)
class Sender:
    """Builds the messages about one order."""

    department: str
    order_id: UUID
    case_id: UUID
    correlation_id: str

    def sign(self) -> Message:
        """签收: accept the order."""
        return self._message(SIGN, step="sign", fields={})

    def return_(self, statement: Receipt, *, suggested: str | None) -> Message:
        """退回: return the order; `suggested` is the department that should have it."""
        fields: Fields = {**_statement_fields(statement), "suggested": suggested}
        return self._message(RETURN, step=f"return:{statement.id}:{suggested or ''}", fields=fields)

    def ask_extension(self, statement: Receipt, *, days: int, state: str, attempt: int = 1) -> Message:
        """申请延期: request an extension. `state` is the order's current state."""
        step = f"extension:{statement.id}:{days}:{state}:{attempt}"
        return self._message(ASK_EXTENSION, step=step, fields={**_statement_fields(statement), "days": days})

    def ask_suspension(
        self, statement: Receipt | None, *, reason: str, until: date, state: str, attempt: int = 1
    ) -> Message:
        """申请挂起: request a suspension until the day `until`. `state` is the order's current state."""
        stated = {} if statement is None else _statement_fields(statement)
        fields: Fields = {"reason": reason, "review_on": until.isoformat(), **stated}
        words = "" if statement is None else statement.id
        step = f"suspension:{words}:{reason}:{until.isoformat()}:{state}:{attempt}"
        return self._message(ASK_SUSPENSION, step=step, fields=fields)

    def complete_part(self, result: Receipt, *, version: int) -> Message:
        """协办办结: complete a co-handler's part. `version` is the order's current version."""
        step = f"complete_part:{result.id}:{version}"
        return self._message(COMPLETE_PART, step=step, fields=_result_fields(result))

    def complete(self, result: Receipt, *, version: int) -> Message:
        """办结: complete the order. `version` is its current version, which changes when a part is done."""
        return self._message(COMPLETE, step=f"complete:{result.id}:{version}", fields=_result_fields(result))

    def _message(self, kind: str, *, step: str, fields: Fields) -> Message:
        return _message(
            kind,
            identifier=uuid5(self.order_id, step),
            department=self.department,
            subject=str(self.order_id),
            ordering_key=str(self.case_id),
            correlation_id=self.correlation_id,
            data={"order_id": str(self.order_id), **fields},
        )


def reconcile(department: str) -> Message:
    """对账: ask for all open orders again. Each call creates a new message."""
    identifier = uuid4()
    return _message(
        RECONCILE,
        identifier=identifier,
        department=department,
        subject=department,
        ordering_key=department,
        correlation_id=str(identifier),
        data={},
    )


def _statement_fields(statement: Receipt) -> Fields:
    return {"statement_id": str(statement.id), "statement_sha256": statement.sha256}


def _result_fields(result: Receipt) -> Fields:
    return {"result_id": str(result.id), "result_sha256": result.sha256}


def _message(
    kind: str,
    *,
    identifier: UUID,
    department: str,
    subject: str,
    ordering_key: str,
    correlation_id: str,
    data: Fields,
) -> Message:
    event = {
        "specversion": "1.0",
        "id": str(identifier),
        "source": f"department.{department}",
        "type": kind,
        "subject": subject,
        "time": datetime.now(UTC).isoformat(),
        "datacontenttype": "application/json",
        # The system identifies departments' messages by id only.
        "sequence": 1,
        "orderingkey": ordering_key,
        "correlationid": correlation_id,
        "data": data,
    }
    return Message(id=identifier, type=kind, ordering_key=ordering_key, body=json.dumps(event).encode())
