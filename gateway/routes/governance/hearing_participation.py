"""Taking part in residents' hearings 居民听证会: registration, speeches, opinions and minutes."""

from collections.abc import Mapping
from typing import Any

from contracts.governance.commands import hearings
from contracts.governance.queries import ListRegistrations
from contracts.registry.queries.people import KeepPersons
from contracts.vocabulary import Role
from gateway.app_services import principal, send_query
from gateway.auth.access import COMMITTEE, only
from gateway.routes.common import PHOTO, WORDS
from gateway.routes.governance.hearings import HEARING, ORGANISERS, STEP
from gateway.routing.routes import Routes

routes = Routes("hearings_held", "Taking part in hearings.")

_EVERYONE = only(Role.RESIDENT, Role.COMMITTEE, Role.CLERK)
_REGISTRATION = {"registration_id": "0b9f7f0e-6f0e-5b0c-8f3e-0d6a1f0f7c11"}


def _keep_resident(registration: Mapping[str, Any]) -> dict[str, Any]:
    """Ask registry not to remove the resident whom staff are registering. Raises: `conflict`.

    It runs as the route's `work_out`, but adds no field to the command.
    """
    if registration.get("person_id") and principal().has(Role.CLERK, Role.COMMITTEE):
        send_query(KeepPersons(person_ids=(registration["person_id"],)))
    return {}


routes.query(f"{HEARING}/registrations", ListRegistrations, _EVERYONE, problems=("not_found",))
routes.command(
    f"{HEARING}/registrations",
    hearings.RegisterForHearing,
    _EVERYONE,
    makes="registration",
    status=201,
    work_out=_keep_resident,
    problems=(*STEP, *WORDS, "registration_over", "registered_before", "conflict"),
    example={"capacity": "interested", "side": "for"},
)
routes.command(
    f"{HEARING}/registrations/<uuid:registration_id>/withdrawal",
    hearings.WithdrawRegistration,
    _EVERYONE,
    problems=(*STEP, "registration_over"),
)
routes.command(
    f"{HEARING}/check-ins",
    hearings.CheckIn,
    ORGANISERS,
    problems=(*STEP, "too_early"),
    example={"code": "K7QX2MRA"},
)
routes.command(
    f"{HEARING}/check-ins/withdrawal", hearings.UndoCheckIn, ORGANISERS, problems=STEP, example=_REGISTRATION
)
routes.command(
    f"{HEARING}/floor/requests",
    hearings.AskFloor,
    _EVERYONE,
    problems=(*STEP, "not_present", "waits_already"),
    example=_REGISTRATION,
)
routes.command(
    f"{HEARING}/floor",
    hearings.GiveFloor,
    COMMITTEE,
    problems=(*STEP, "not_present", "floor_not_asked", "floor_taken", "other_side_waits"),
    example=_REGISTRATION,
)
routes.command(
    f"{HEARING}/evidence",
    hearings.SubmitEvidence,
    _EVERYONE,
    problems=(*STEP, "not_present", "unknown_media"),
    example={"evidence": [PHOTO]},
)
routes.command(
    f"{HEARING}/opinions",
    hearings.RecordOpinion,
    ORGANISERS,
    makes="opinion",
    problems=(*STEP, *WORDS, "not_present"),
    example={**_REGISTRATION, "text": "赞成兴办, 但须保证居民通行。"},
)
routes.command(
    f"{HEARING}/opinions/<uuid:opinion_id>/corrections",
    hearings.CorrectOpinion,
    ORGANISERS,
    problems=(*STEP, *WORDS),
    example={"text": "赞成兴办, 但须保证居民和消防车通行。"},
)
routes.command(
    f"{HEARING}/minutes",
    hearings.WriteMinutes,
    ORGANISERS,
    problems=(*STEP, *WORDS, "signed_before"),
    example={"text": "二〇二六年三月二十日上午九时, 听证会在社区活动室举行。"},
)
routes.command(
    f"{HEARING}/signatures",
    hearings.SignMinutes,
    _EVERYONE,
    problems=(
        *STEP,
        *WORDS,
        "not_present",
        "signs_themselves",
        "minutes_missing",
        "minutes_changed",
        "signed_before",
    ),
    example={**_REGISTRATION, "signs": False, "reason": "笔录未写明本人关于消防通道的意见。"},
)
