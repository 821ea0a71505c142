"""Query handlers for Party members and secretaries."""

from collections.abc import Sequence

import msgspec
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.registry.events import Tier
from contracts.registry.queries.organisation import GetPartyWork, ListOwnOffers
from contracts.registry.views.party import Offers, OfferState, OfferView, PartyWork
from services.registry.care.party import repository
from services.registry.care.party.authority import find_secretary_scope, require_member
from services.registry.care.party.repository import Offer
from services.registry.places.organisation.repository import list_all_departments
from services.registry.residents.people.repository import PersonStore


def list_own_offers(database: Database, principal: Principal, _query: ListOwnOffers) -> Offers:
    """Return the caller's offers. Raises: Forbidden, ProofNeeded."""
    person_id = require_member(principal)
    with database.reading() as connection:
        named = repository.list_secretaries(connection)
        return Offers(
            homes=tuple(each.code for each in list_all_departments(connection) if each.code in named),
            items=build_offer_views(connection, repository.list_member_offers(connection, person_id)),
        )


def get_party_work(database: Database, principal: Principal, _query: GetPartyWork) -> PartyWork:
    """Return the branches, groups and offers of the secretary's organisation. Raises: Forbidden."""
    with database.reading() as connection:
        led = find_secretary_scope(connection, principal)
        organisation = led.community or led.department
        if organisation is None:
            raise Forbidden
        offers = repository.list_received_offers(connection, **led._asdict())
        return PartyWork(
            organisation=organisation,
            is_community=led.community is not None,
            branches=tuple(repository.list_units(connection, Tier.GRID)[led.community or ""]),
            groups=tuple(repository.list_units(connection, Tier.BUILDING)[led.community or ""]),
            used=sum(bool(each.services) for each in offers),
            offers=build_offer_views(connection, offers),
        )


def build_offer_views(connection: Connection, offers: Sequence[Offer]) -> tuple[OfferView, ...]:
    """Return offers with the names of their members."""
    persons = PersonStore.find(connection, {each.person_id for each in offers})
    return tuple(
        OfferView(
            offer_id=each.offer_id,
            name=persons[each.person_id].name,
            state=each.state if each.ended_at is None else OfferState.ENDED,
            community=each.community,
            home=each.home,
            services=each.services,
            **msgspec.structs.asdict(each.terms),
        )
        for each in offers
        if each.person_id in persons
    )


QUERIES = (answer(ListOwnOffers, list_own_offers), answer(GetPartyWork, get_party_work))
