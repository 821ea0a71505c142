"""A case that is made from another is at least as private as that one. Pure."""

from msgspec.structs import replace

from contracts.procedures import CaseAudience, pick_narrowest
from services.intake.case.model.case import Case
from services.intake.case.model.privacy import Inheritance
from services.intake.case.model.states import By


def inherit(case: Case, source: Case) -> Case:
    """Return a case with the confidential mark, the audience and the accused of its `source`.

    `Case.restriction` ignores, for a rescue, any limit that would keep the rescuer from reading the case.
    """
    own = case.privacy.inherited
    passed = _get_inheritance(source)
    # A department that already has the work must be able to finish it.
    department = None if passed.accused_department in case.work.departments else passed.accused_department
    inherited = Inheritance(
        audience=pick_narrowest(own.audience, passed.audience),
        accused_role=passed.accused_role or own.accused_role,
        accused_department=department or own.accused_department,
    )
    mark = source.confidential_by or (By.DISPATCHER if source.confidential else None)
    has_post = case.privacy.names_post or source.privacy.names_post
    return case.with_changes(
        confidential_by=case.confidential_by or mark,
        privacy=replace(case.privacy, inherited=inherited, names_post=has_post),
    )


def restrict_if_quoting(case: Case, source: Case) -> Case:
    """Restrict a danger to the centre if it quotes text that its `source` withholds from the community.

    The rescuer still reads the text, and the grid worker gets the kind and the place.
    """
    is_held = source.privacy.held is not None or (source.may_accuse_unread and not source.is_pressing)
    if not is_held or case.is_personal_danger:
        return case
    own = case.privacy.inherited
    inherited = replace(own, audience=pick_narrowest(own.audience, CaseAudience.CENTRE))
    return case.with_changes(privacy=replace(case.privacy, inherited=inherited))


def has_more_to_pass_on(case: Case, before: Case) -> bool:
    """Return whether a step has narrowed a case's audience, or named its accused."""
    if case.lasting_audience is CaseAudience.COMMUNITY:
        return False
    now, earlier = _get_inheritance(case), _get_inheritance(before)
    return now != earlier and pick_narrowest(now.audience, earlier.audience) is now.audience


def is_made_from(case: Case, source: Case) -> bool:
    """Return whether a case was split off from `source`, rather than the other way round."""
    return case.split_with[:1] == (source.case_id,) and _get_serial(case) > _get_serial(source)


def _get_inheritance(source: Case) -> Inheritance:
    """Return what a case passes on besides its confidential mark."""
    restriction = source.restriction
    return Inheritance(
        audience=source.lasting_audience,
        accused_role=restriction.accused_role,
        accused_department=restriction.accused_department,
    )


def _get_serial(case: Case) -> list[str]:
    """Return the day and the serial of a case's number, without the district's code, which may change."""
    return case.number.rsplit("-", 2)[1:]
