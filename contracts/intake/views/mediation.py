"""The record of a mediation 人民调解."""

from datetime import date
from uuid import UUID

import msgspec


class PartyConsent(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """A party, and whether they accept the mediation and its mediator."""

    person_id: UUID
    agrees: bool


class MediationMeeting(msgspec.Struct, frozen=True, kw_only=True):
    """A meeting of the parties. Its text is in the timeline entry at `position`."""

    on: date
    position: int


class Mediation(msgspec.Struct, frozen=True, kw_only=True):
    """What is on record of a mediation.

    `mediator_id` is a member of staff; a resident who mediates is among the case's persons instead. `kept`
    says whether the follow-up found that the latest agreement was kept. Only staff see `violence`; the police
    get a separate case for it. Only staff see `danger`, which says that a danger to life has come up.
    """

    consents: tuple[PartyConsent, ...] = ()
    mediator_id: UUID | None = None
    meetings: tuple[MediationMeeting, ...] = ()
    violence: bool = False
    kept: bool | None = None
    danger: bool | msgspec.UnsetType = msgspec.UNSET
