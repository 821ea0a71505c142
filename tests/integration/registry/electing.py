"""Elections as registry hears of them."""

from datetime import datetime
from itertools import count
from typing import Any
from uuid import UUID, uuid4

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.governance.events import ElectionCommitteeChanged
from contracts.registry.commands.rulings import AddElector, RevokeRuling, StrikeElector
from contracts.vocabulary import Role, RollKind
from services.registry.service import COMMANDS, EVENTS
from tests.integration.registry.residents.test_rolls import NOW, answered, ask, entries_of
from tests.support.messages import a_command, an_event, answer_of

DISTRICT = Principal(subject=str(uuid4()), roles=frozenset({Role.DISPATCHER}))


def resident(person_id: UUID, **scope: str) -> Principal:
    return Principal(subject=str(person_id), roles=frozenset({Role.RESIDENT}), scope=scope)


def by(principal: Principal) -> Context:
    return Context(principal=principal, correlation_id="a test")


class Election:
    """An election whose chair makes the rulings."""

    def __init__(self, database: Database, chair: UUID, community: str = "c02") -> None:
        self.database, self.community, self.id = database, community, uuid4()
        self.chair, self._sequence = resident(chair), count(1)
        self.seat(chair)

    def seat(self, *members: UUID, at: datetime = NOW) -> None:
        event = ElectionCommitteeChanged(
            election_id=self.id, community=self.community, members=members, joined=members, at=at
        )
        told = an_event(event, subject=str(self.id), sequence=next(self._sequence), source="governance")
        EVENTS.process(self.database, [told])

    def compile(self, kind: RollKind = RollKind.ADULTS, **changes: Any) -> UUID:
        return ask(self.database, kind, election_id=self.id, place=self.community, **changes)

    def electors(self, kind: RollKind = RollKind.ADULTS, **changes: Any) -> set[UUID]:
        """Compile the roll again, and return who is on it."""
        entries = entries_of(answered(self.database, self.compile(kind, **changes)))
        return {each for entry in entries for each in entry.electors}

    def add(self, name: str, id_number: str, **changes: Any) -> dict[str, Any]:
        return self.rule(AddElector, **{"ground": "hukou", "name": name, "id_number": id_number} | changes)

    def strike(self, person_id: UUID, **changes: Any) -> dict[str, Any]:
        return self.rule(StrikeElector, person_id=person_id, **{"ground": "votes_elsewhere"} | changes)

    def revoke(self, receipt: dict[str, Any]) -> dict[str, Any]:
        return self.rule(RevokeRuling, ruling_id=UUID(receipt["ruling_id"]), reason="登记错了人")

    def rule(self, kind: Any, who: Principal | None = None, **fields: Any) -> dict[str, Any]:
        given = {"command_id": uuid4(), "election_id": self.id, "ruling_id": uuid4(), "reason": "已查验证明"}
        (body,) = COMMANDS.process(self.database, [a_command(kind(**given | fields), who or self.chair)])
        return answer_of(body)
