"""Builds the views of terms of office from committees, their accounts and their handovers."""

from collections.abc import Collection, Sequence
from uuid import UUID

import sqlalchemy as sa
from msgspec import UNSET
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.local_time import to_local_day
from chassis.principal import Principal
from contracts.changes import Departure
from contracts.registry.views import committees as views
from contracts.registry.views.accounts import AccountState
from services.registry.accounts import staff_reads
from services.registry.committees import repository
from services.registry.committees.authority import (
    choose_invitation_way,
    leads_handover,
    may_confirm_ending,
    may_confirm_supervisors,
    may_reject_ending,
)
from services.registry.committees.committee import Committee, Holder, Term
from services.registry.committees.rights import serves
from services.registry.places.organisation.repository import PlaceStore
from services.registry.residents.people.repository import PersonStore

_UNKNOWN = "—"
_WHEREABOUTS = sa.text("""
SELECT p.person_id, died_on IS NOT NULL, place_above(household, 'community') FROM person p
LEFT JOIN residence r ON r.person_id = p.person_id AND valid_to IS NULL WHERE p.person_id = ANY(:ids)
""")


class Incumbents:
    """The current state of some committees and of their members' accounts."""

    def __init__(self, connection: Connection, committees: Sequence[Committee]) -> None:
        self.today = to_local_day(cell_now(connection))
        self._staff = {each.account.account_id: each for each in staff_reads.list_members(connection)}
        places = PlaceStore.find(connection, [each.community for each in committees])
        self._existing = {code for code, each in places.items() if each.value.exists_on(self.today)}
        terms = [term for each in committees for term in (*each.terms, each.coming) if term]
        self._entries = repository.list_handover_entries(connection, [each.election_id for each in terms])
        inviters = {each.by for term in terms for holder in term.holders for each in holder.invitations}
        chairs = {person for term in terms for person in term.presiding[:1]}
        recorders = {each.account_id for each in self._entries}
        self._residents = load_names(connection, (inviters | chairs | recorders) - self._staff.keys())
        named = [holder.person_id for term in terms for holder in term.holders]
        named += [person for each in committees for person in each.supervising]
        rows = connection.execute(_WHEREABOUTS, {"ids": named})
        self._whereabouts = {key: (has_died, community) for key, has_died, community in rows}

    def find_departure(self, committee: Committee, person_id: UUID) -> Departure | None:
        """Return why a member or a supervisor does not live in the committee's community, if they do not."""
        if person_id not in self._whereabouts:
            return Departure.DELETED
        has_died, community = self._whereabouts[person_id]
        if has_died:
            return Departure.DIED
        if community is None:
            return Departure.MOVED_AWAY
        return None if community == committee.community else Departure.MOVED

    def community_exists(self, committee: Committee) -> bool:
        """Return whether a committee's community has not been dissolved."""
        return committee.community in self._existing

    def is_serving(self, committee: Committee, holder: Holder) -> bool:
        """Return whether a post has not ended and its account still has the committee's role."""
        member = self._staff.get(holder.account_id)
        return (
            not holder.ended_on
            and member is not None
            and serves(member.account, committee.community, self.today)
        )

    def list_serving(self, committee: Committee) -> list[tuple[Term, Holder]]:
        """Return the posts whose holders serve today, the highest first."""
        return [(term, each) for term, each in committee.iter_posts() if self.is_serving(committee, each)]

    def is_unattended(self, committee: Committee) -> bool:
        """Return whether nobody can sign in for the committee of an existing community."""
        return self.community_exists(committee) and not any(
            each.state is AccountState.ACTIVE and serves(each.account, committee.community, self.today)
            for each in self._staff.values()
        )

    def list_officers(self, committee: Committee) -> tuple[views.Officer, ...]:
        """Return the posts for the public chart."""
        return tuple(
            views.Officer(
                name=self._get_name(each.account_id),
                post=each.post,
                first_day=term.first_day,
                last_day=term.last_day,
            )
            for term, each in self.list_serving(committee)
        )

    def list_holders(self, committee: Committee) -> tuple[views.OfficeHolder, ...]:
        """Return each person of the sitting committee once: those who serve, then the others."""
        latest = {each.person_id: (term, each) for term in committee.sitting for each in term.holders}
        serving = self.list_serving(committee)
        return tuple(
            views.OfficeHolder(
                person_id=each.person_id,
                account_id=each.account_id,
                name=self._get_name(each.account_id),
                election_id=term.election_id,
                is_by_election=term.is_by_election,
                first_day=term.first_day,
                is_serving=(term, each) in serving,
            )
            for term, each in (*serving, *(post for post in latest.values() if post not in serving))
        )

    def build_term_view(self, committee: Committee, term: Term, principal: Principal) -> views.TermView:
        """Return a term with what the caller may do in it."""
        return views.TermView(
            election_id=term.election_id,
            community=committee.community,
            is_by_election=term.is_by_election,
            first_day=term.first_day,
            last_day=term.last_day,
            posts=tuple(self.build_post_view(committee, term, each, principal) for each in term.holders),
            handover=self.build_handover_view(committee, term, principal),
            is_unattended=self.is_unattended(committee),
            is_coming=term == committee.coming or UNSET,
        )

    def build_post_view(
        self, committee: Committee, term: Term, holder: Holder, principal: Principal
    ) -> views.PostView:
        """Return a post with the state of its account."""
        is_serving = self.is_serving(committee, holder)
        is_active = self._staff[holder.account_id].state is AccountState.ACTIVE
        way = choose_invitation_way(principal, term, holder, is_active=is_active, today=self.today)
        return views.PostView(
            person_id=holder.person_id,
            name=self._get_name(holder.account_id),
            post=holder.post,
            is_serving=is_serving,
            ended_on=holder.ended_on,
            ended_for=holder.ended_for,
            is_active=is_active,
            account_kept=holder.account_kept,
            is_yours=principal.account in {holder.person_id, holder.account_id},
            invitations=tuple(
                views.InvitationRecord(at=each.at, way=each.way, by=self._get_name(each.by))
                for each in holder.invitations
            ),
            invite_by=way if is_serving else None,
            departure=(self.find_departure(committee, holder.person_id) if is_serving else None) or UNSET,
            ending=UNSET
            if holder.ending is None
            else views.PostEndingView(
                reason=holder.ending.reason,
                due_on=holder.ending.due_on,
                may_confirm=may_confirm_ending(principal, committee, holder),
                may_reject=may_reject_ending(principal, committee, holder),
            ),
        )

    def build_handover_view(
        self, committee: Committee, term: Term, principal: Principal
    ) -> views.CommitteeHandover | None:
        """Return a term's handover, if any. That of a former committee is never overdue."""
        if term.handover_due_on is None:
            return None
        items = tuple(self._build_handover_line(term, each) for each in views.HandoverSubject)
        is_current = self.community_exists(committee) and term in committee.current
        is_in_office = is_current and term != committee.coming
        members = [each.account_id for _, each in self.list_serving(committee)] if is_in_office else []
        owners = term.presiding if term == committee.coming else members
        leads = is_current and leads_handover(principal, committee, term, today=self.today)
        return views.CommitteeHandover(
            due_on=term.handover_due_on,
            is_overdue=is_current
            and self.today > term.handover_due_on
            and not all(each.received for each in items),
            owner=self._get_name(owners[0]) if owners else None,
            items=items,
            may_record=leads or principal.account in members,
        )

    def _build_handover_line(self, term: Term, subject: views.HandoverSubject) -> views.HandoverLine:
        notes = tuple(
            views.HandoverNote(
                at=each.at, by=self._get_name(each.account_id), received=each.received, note=each.note
            )
            for each in self._entries
            if (each.election_id, each.subject) == (term.election_id, subject)
        )
        return views.HandoverLine(subject=subject, received=bool(notes) and notes[-1].received, notes=notes)

    def _get_name(self, account_id: UUID) -> str:
        member = self._staff.get(account_id)
        return member.account.display_name if member else self._residents.get(account_id, _UNKNOWN)


def load_names(connection: Connection, person_ids: Collection[UUID]) -> dict[UUID, str]:
    """Return the names of these persons by id, leaving out those who are dead or not on record."""
    found = PersonStore.find(connection, person_ids) if person_ids else {}
    return {key: each.name for key, each in found.items() if each.died_on is None}


def list_supervisory_committees(
    connection: Connection, committees: Sequence[Committee]
) -> dict[str, views.SupervisoryCommittee]:
    """Return the supervisory committees for the public chart, by community."""
    names = load_names(connection, [person for each in committees for person in each.supervising])
    return {
        each.community: views.SupervisoryCommittee(
            names=tuple(names[person] for person in each.supervising if person in names),
            assembly_id=each.supervisors.assembly_id,
            chosen_on=to_local_day(each.supervisors.held_at),
        )
        for each in committees
        if each.supervisors is not None
    }


def list_waiting_supervisors(
    connection: Connection, committees: Sequence[Committee], principal: Principal
) -> tuple[views.WaitingSupervisors, ...]:
    """Return the new lists of supervisors that somebody has recorded and the district has yet to confirm."""
    lists = {
        each.community: each.supervisors.waiting
        for each in committees
        if each.supervisors and each.supervisors.waiting
    }
    names = load_names(connection, [person for each in lists.values() for person in each.members])
    return tuple(
        views.WaitingSupervisors(
            names=tuple(names[person] for person in each.members if person in names),
            assembly_id=each.assembly_id,
            chosen_on=to_local_day(each.held_at),
            community=community,
            may_confirm=may_confirm_supervisors(principal, each),
        )
        for community, each in lists.items()
    )


def list_departed_supervisors(
    connection: Connection, committees: Sequence[Committee], incumbents: Incumbents
) -> tuple[views.DepartedSupervisor, ...]:
    """Return the supervisors of existing communities who have died or live elsewhere."""
    found = [
        (committee.community, person_id, departure)
        for committee in filter(incumbents.community_exists, committees)
        for person_id in committee.supervising
        if (departure := incumbents.find_departure(committee, person_id))
    ]
    persons = PersonStore.find(connection, [key for _, key, _ in found]) if found else {}
    return tuple(
        views.DepartedSupervisor(community=community, name=persons[key].name, departure=departure)
        for community, key, departure in found
        if key in persons
    )
