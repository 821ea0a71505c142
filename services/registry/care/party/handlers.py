"""Command handlers for Party secretaries, branches, groups and members' offers."""

from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Conflict, Forbidden, IllegalTransition, Invalid, NotFound
from contracts.registry.commands import party as asks
from contracts.registry.events import Tier
from contracts.registry.views.party import OfferState, PartyReceipt, PartyService
from contracts.vocabulary import Role
from services.refusals import UnknownDepartment
from services.registry.accounts.account import find_unit
from services.registry.accounts.repository import AccountStore
from services.registry.care.party import repository
from services.registry.care.party.authority import find_secretary_scope, require_member
from services.registry.care.party.repository import (
    Offer,
    Offers,
    PartyUnit,
    PartyUnits,
    Secretaries,
    Secretary,
    Terms,
)
from services.registry.care.rounds import residents
from services.registry.care.volunteers.repository import Service, Services
from services.registry.places.organisation.place import is_code
from services.registry.places.organisation.repository import DepartmentStore
from services.registry.residents.people.errors import UnknownPerson
from services.wording import fit_text

_MIN_TEXT_LENGTH = 2
_MAX_OFFERS, _MINUTES_A_DAY = 10, 1440


def appoint_secretary(command: asks.NameSecretary, uow: UnitOfWork) -> PartyReceipt:
    """任命书记: appoint a Party secretary. Raises: Forbidden, NotFound."""
    if not uow.principal.has(Role.DISPATCHER):
        raise Forbidden
    known = uow.store(AccountStore).get(command.account_id)
    unit = None if known is None else find_unit(known.value, to_local_day(uow.now))
    if unit is None:
        raise NotFound
    uow.store(Secretaries).put(unit, Secretary(organisation=unit, account_id=command.account_id))
    return _build_receipt(uow)


def save_unit(command: asks.SavePartyUnit, uow: UnitOfWork) -> PartyReceipt:
    """支部建在网格上，党小组建在楼栋中: assign a branch to grids, or a group to buildings.

    Raises: Forbidden, NotFound, Invalid, TextTooShort, TextTooLong.
    """
    community = _require_secretary(uow)
    places = sorted(set(command.places))
    tiers = repository.find_tiers(uow.connection, community, [each for each in places if is_code(each)])
    kinds = set(tiers.values())
    if len(tiers) < len(places) or len(kinds) > 1 or not kinds <= {Tier.GRID, Tier.BUILDING}:
        raise Invalid("choose either grids or buildings of this community", field="places")
    if command.replaces is not None:
        own = (
            repository.list_units(uow.connection, Tier(each))[community]
            for each in kinds or (Tier.GRID, Tier.BUILDING)
        )
        if all(unit.unit_id != command.replaces for each in own for unit in each):
            raise NotFound
    elif not places:
        raise Invalid("choose either grids or buildings of this community", field="places")
    name = fit_text(command.name, "name", _MIN_TEXT_LENGTH, 60)
    uow.store(PartyUnits).append(
        PartyUnit(command.replaces or command.unit_id, name, community, places, to_local_day(uow.now))
    )
    return _build_receipt(uow)


def make_offer(command: asks.MakeOffer, uow: UnitOfWork) -> PartyReceipt:
    """报到: record a member's offer to serve their community.

    Raises: Forbidden, ProofNeeded, UnknownPerson, UnknownDepartment, Conflict, TextTooShort, TextTooLong.
    """
    person_id = require_member(uow.principal)
    home = residents.find_person_home(uow.connection, person_id)
    if home is None:
        raise UnknownPerson
    if command.home is not None and not (
        is_code(command.home) and uow.store(DepartmentStore).get(command.home)
    ):
        raise UnknownDepartment(department=command.home)
    if (
        sum(each.ended_at is None for each in repository.list_member_offers(uow.connection, person_id))
        >= _MAX_OFFERS
    ):
        raise Conflict(at_most=_MAX_OFFERS)
    terms = Terms(
        offer=fit_text(command.offer, "offer", _MIN_TEXT_LENGTH, 200),
        reach=fit_text(command.reach, "reach", _MIN_TEXT_LENGTH, 100),
        certificate=command.certificate
        and fit_text(command.certificate, "certificate", _MIN_TEXT_LENGTH, 40),
        as_volunteer=command.as_volunteer,
    )
    offer = Offer(
        offer_id=command.offer_id,
        person_id=person_id,
        state=OfferState.OFFERED,
        community=home.community,
        home=command.home,
        terms=terms,
    )
    return _save(offer, uow)


def accept_offer(command: asks.AcceptOffer, uow: UnitOfWork) -> PartyReceipt:
    """接收: accept a member's offer. Raises: Forbidden, NotFound, IllegalTransition."""
    return _save(
        replace(_load_offer(command.offer_id, OfferState.OFFERED, "accept", uow), state=OfferState.ACTIVE),
        uow,
    )


def end_offer(command: asks.EndOffer, uow: UnitOfWork) -> PartyReceipt:
    """结束: end the caller's own offer or, if the caller is the secretary, decline a new offer.

    Raises: NotFound, ProofNeeded.
    """
    offer = uow.store(Offers).get(command.offer_id)
    if offer is not None and offer.person_id == uow.principal.account:
        require_member(uow.principal)
    elif find_secretary_scope(uow.connection, uow.principal).community is None:
        raise NotFound
    else:
        offer = _load_offer(command.offer_id, OfferState.OFFERED, "decline", uow)
    if offer.state is OfferState.OFFERED:
        uow.store(Offers).put(offer.offer_id, None)
        return _build_receipt(uow)
    return _save(replace(offer, state=OfferState.ENDED, ended_at=offer.ended_at or uow.now), uow)


def record_service(command: asks.RecordPartyService, uow: UnitOfWork) -> PartyReceipt:
    """一证一簿: record a service that a member has performed.

    Raises: Forbidden, NotFound, IllegalTransition, Invalid, TextTooShort, TextTooLong.
    """
    offer = _load_offer(command.offer_id, OfferState.ACTIVE, "record", uow)
    if command.day > to_local_day(uow.now) or not 1 <= command.minutes <= _MINUTES_A_DAY:
        raise Invalid("choose a day up to today, and at most 24 hours", field="day")
    done = PartyService(
        day=command.day, what=fit_text(command.what, "what", _MIN_TEXT_LENGTH, 100), minutes=command.minutes
    )
    if offer.terms.as_volunteer:
        by = UUID(uow.principal.subject)
        uow.store(Services).append(
            Service(
                offer.person_id, command.command_id, offer.community, done.day, done.what, done.minutes, by
            )
        )
    return _save(replace(offer, services=(*offer.services, done)), uow)


def _require_secretary(uow: UnitOfWork) -> str:
    community = find_secretary_scope(uow.connection, uow.principal).community
    if community is None:
        raise Forbidden
    return community


def _load_offer(offer_id: UUID, state: OfferState, step: str, uow: UnitOfWork) -> Offer:
    """Load an offer to the caller's community and check that it is in `state`."""
    community = _require_secretary(uow)
    offer = uow.store(Offers).get(offer_id)
    if offer is None or offer.community != community or offer.ended_at is not None:
        raise NotFound
    if offer.state is not state:
        raise IllegalTransition(offer.state, step)
    return offer


def _save(offer: Offer, uow: UnitOfWork) -> PartyReceipt:
    uow.store(Offers).put(offer.offer_id, offer)
    return _build_receipt(uow)


def _build_receipt(uow: UnitOfWork) -> PartyReceipt:
    return PartyReceipt(day=to_local_day(uow.now))


COMMANDS: tuple[CommandRoute, ...] = (
    command(asks.NameSecretary, appoint_secretary),
    command(asks.SavePartyUnit, save_unit),
    command(asks.MakeOffer, make_offer),
    command(asks.AcceptOffer, accept_offer),
    command(asks.EndOffer, end_offer),
    command(asks.RecordPartyService, record_service),
)
