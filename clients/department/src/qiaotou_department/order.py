"""The `Order` object that a department's handler receives."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, datetime
from functools import cached_property
from pathlib import Path
from typing import Any, Protocol
from uuid import UUID

from qiaotou_department import order_state, statements
from qiaotou_department.api import Api
from qiaotou_department.errors import Refused
from qiaotou_department.messages import LEAD, Answer, Message, Offer
from qiaotou_department.order_state import Reached
from qiaotou_department.receipts import Receipt
from qiaotou_department.results import Contact, Files, hand_in
from qiaotou_department.sender import Sender


class Voice(Protocol):
    """The interface that sends an order's messages and returns the answers; `Department` implements it."""

    def ask(self, message: Message, *, reached: Callable[[], bool]) -> Answer:
        """Publish and wait for the answer. `reached` checks whether the step has been taken."""


@dataclass(frozen=True)
class Photo:
    """A photo of the report, which is downloaded on demand."""

    media_id: UUID
    order_id: UUID
    api: Api

    def content(self) -> bytes:
        """Return the picture."""
        return self.api.media(self.order_id, self.media_id)

    def save(self, path: str | Path) -> Path:
        """Write the picture to a file."""
        target = Path(path)
        target.write_bytes(self.content())
        return target


class Order:
    """An order for this department, with a method for each step.

    Repeating a step is safe: the same content yields the same message id.
    """

    def __init__(self, offer: Offer, *, department: str, api: Api, voice: Voice) -> None:
        self.offer = offer
        self._department = department
        self._api = api
        self._voice = voice
        self._state, self._due_at = offer.state, offer.due_at
        self._sender = Sender(
            department=department,
            order_id=offer.order_id,
            case_id=offer.case_id,
            correlation_id=offer.correlation_id,
        )

    @property
    def id(self) -> UUID:
        """The order's id."""
        return self.offer.order_id

    @property
    def number(self) -> str:
        """The case's number."""
        return self.offer.number

    @property
    def category(self) -> str:
        """The second-level category, e.g. 0202."""
        return self.offer.category

    @property
    def is_lead(self) -> bool:
        """Whether this department is the lead 主办, not a co-handler 协办."""
        return self.offer.part == LEAD

    @property
    def designated(self) -> bool:
        """Whether this department was designated 指定主办; then the order cannot be returned."""
        return self.offer.designated

    @property
    def due_at(self) -> datetime | None:
        """The last known due time of this department's part, aware; None while the order is suspended."""
        return self._due_at

    @property
    def state(self) -> str:
        """The last known state: from the offer, an answer, or `details`."""
        return self._state

    def details(self) -> dict[str, Any]:
        """Return the current order with the report under `case`: its text, address and evidence.

        `case` is None once the case has gone to another department.
        """
        found = self._api.order(self.id)
        self._state = found["state"]
        self._due_at = order_state.due_of(found)
        return found

    @cached_property
    def photos(self) -> tuple[Photo, ...]:
        """The photos of the report."""
        case = self.details().get("case") or {"evidence": ()}
        pieces = [piece for piece in case["evidence"] if piece["kind"] == "photo"]
        return tuple(Photo(UUID(piece["media_id"]), self.id, self._api) for piece in pieces)

    def sign(self) -> None:
        """签收: accept the order. Raises: Refused, NoAnswer."""
        if order_state.signed({"state": self._state}):
            return
        self._take_step(self._sender.sign(), reached=order_state.signed)

    def return_(self, *, reason: str, legal_basis: str, suggested: str | None = None) -> None:
        """退回: return an order that belongs to another department, signed or not, once for a case.

        `reason` has 1 to 5,000 characters; `legal_basis` 职责依据 names the rule that assigns it to another
        department, whose code is `suggested`. Raises: Refused, NoAnswer, ApiProblem.
        """
        statement = statements.state(self._api, self.id, kind="return", text=reason, legal_basis=legal_basis)
        self._take_step(self._sender.return_(statement, suggested=suggested), reached=order_state.returned)

    def ask_extension(self, *, days: int, reason: str, attempt: int = 1) -> None:
        """申请延期: request `days` more days; the dispatcher decides, see `on_change`.

        The days are working or calendar days, like those of the time limit. An extension can be requested
        once per cycle, before the order is due, and never for an urgent order. `reason` has 1 to 5,000
        characters. Raises: Refused, NoAnswer, ApiProblem.
        """
        statement = statements.state(self._api, self.id, kind="extension", text=reason)
        message = self._sender.ask_extension(statement, days=days, state=self._state, attempt=attempt)
        reached = order_state.extension_asked(days, due_at=self._due_at)
        self._take_step(message, reached=reached, even_if_refused=False)

    def ask_suspension(self, *, reason: str, until: date, text: str | None = None, attempt: int = 1) -> None:
        """申请挂起: suspend the order until a day at the latest; the dispatcher decides, see `on_change`.

        `reason` is season, court, hearing, budget or third_party; `text` may add details.
        To repeat the same request after a denial, use another `attempt`.
        Raises: Refused, NoAnswer, ApiProblem.
        """
        statement = (
            None if text is None else statements.state(self._api, self.id, kind="suspension", text=text)
        )
        message = self._sender.ask_suspension(
            statement, reason=reason, until=until, state=self._state, attempt=attempt
        )
        self._take_step(message, reached=order_state.suspension_asked(reason, until), even_if_refused=False)

    def complete_part(
        self, *, text: str, photos: Files = (), papers: Files = (), contact: Contact | None = None
    ) -> None:
        """协办办结: complete a co-handler's part, like `complete`. Raises: Refused, NoAnswer, ApiProblem."""
        done = order_state.part_done(self._department)
        found = self.details()
        if done(found):
            return
        result = self._hand_in(text=text, photos=photos, papers=papers, contact=contact)
        self._take_step(self._sender.complete_part(result, version=found["version"]), reached=done)

    def complete(
        self, *, text: str, photos: Files = (), papers: Files = (), contact: Contact | None = None
    ) -> None:
        """办结: upload the files, hand in the result and complete. Raises: Refused, NoAnswer, ApiProblem."""
        found = self.details()
        if order_state.completed(found):
            return
        result = self._hand_in(text=text, photos=photos, papers=papers, contact=contact)
        self._take_step(
            self._sender.complete(result, version=found["version"]), reached=order_state.completed
        )

    def _hand_in(self, *, text: str, photos: Files, papers: Files, contact: Contact | None) -> Receipt:
        return hand_in(
            self._api, self.id, text=text, photos=photos, papers=papers, contact=contact or Contact()
        )

    def _take_step(self, message: Message, *, reached: Reached, even_if_refused: bool = True) -> None:
        """Send a step's message, and update the state from the answer. Raises: Refused, NoAnswer."""
        answer = self._voice.ask(message, reached=lambda: reached(self.details()))
        # After a repeated delivery, the step may be taken already, whatever the answer.
        if answer.code is not None and not (even_if_refused and reached(self.details())):
            raise Refused(answer.code)
        self._state = answer.state or self._state
