"""Changes to a case's place 更正地点, files 补充佐证 删除照片, text 补充说明 and result 更正答复. Pure."""

from datetime import datetime
from uuid import UUID

from msgspec.structs import replace

from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid
from contracts.intake.commands.cases import AddEvidence, CorrectPlace
from contracts.intake.commands.corrections import AddText, CorrectResult, RemoveEvidence
from contracts.intake.events import CONCLUSION_CORRECTED
from contracts.intake.views.cases import Addition
from contracts.vocabulary import VISIBLE_KINDS, MediaKind, Point
from services.distance import measure_distance_m
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance
from services.intake.case.lifecycle.guard_input import NewPlace
from services.intake.case.lifecycle.permissions import authorize_actor, check_step, is_lead
from services.intake.case.model import validation
from services.intake.case.model.case import Case, add_documents, filter_new_evidence
from services.intake.case.model.proceeding import add_worker, get_record
from services.intake.case.model.states import By, Step
from services.intake.case.model.values import Document, Stage
from services.intake.case.steps import alarms
from services.intake.case.steps.placing import add_stated_place, compute_place
from services.intake.recognition.recogniser import Recognition
from services.intake.reference.values import Area
from services.refusals import EvidenceMissing


def correct_place(
    case: Case,
    command: CorrectPlace,
    principal: Principal,
    grid: Area | None,
    *,
    around: tuple[str, ...] = (),
    now: datetime,
) -> Outcome:
    """更正地点: correct the location. The timeline names the changed fields, but no address or point.

    `around` are the codes of the new area and of the places above it. Choosing an area clears the mention.
    """
    actor = authorize_actor(case, Step.CORRECT_PLACE, principal, command.expected_version, now=now)
    reason = validation.clean_text(command.reason, "reason")
    point = validation.clean_point(command.point)
    code = grid.code if grid and command.grid_code else command.grid_code
    requested = _compute_place(case, command, code, point)
    if command.grid_code:
        requested["mention"] = None
    changes = {name: new for name, new in requested.items() if new != getattr(case.place, name)}
    row = check_step(
        case, Step.CORRECT_PLACE, actor, text=reason, request=NewPlace(frozenset(changes), grid, around)
    )
    detail = {"reason": reason, "changed": ",".join(each for each in changes if each != "mention")}
    if "grid" in changes and grid is not None:
        changes["community"] = grid.community
        given = case.place.narrowed_from or case.place.grid
        changes["narrowed_from"] = given if actor.by is By.DEPARTMENT else None
        detail |= {"grid": grid.code, "from_grid": case.place.grid}
    if point is not None and case.place.point is not None:
        detail["moved_m"] = str(round(measure_distance_m(case.place.point, point)))
    from_grid = case.place.grid if "grid" in changes else None
    return advance(case, row, actor, changes=changes, detail=detail, event_fields={"from_grid": from_grid})


def _compute_place(
    case: Case, command: CorrectPlace, code: str | None, point: Point | None
) -> dict[str, object]:
    """Return all fields that say where a case is after a correction. Raises: Invalid."""
    typed = None if command.address is None else validation.clean_address(command.address)
    grid = code or case.place.grid
    building_name = "" if case.place.building is None else case.place.building.name.zh
    if command.building:
        if not command.found_place:
            raise Invalid("this building is not found; choose it from the list", field="building")
        rest = case.place.address.removeprefix(building_name).strip() if typed is None else typed
        return {**compute_place(command.found_place, rest, point or case.place.point), "grid": grid}
    address = case.place.address if typed is None else typed
    fields: dict[str, object] = {"point": point or case.place.point, "address": address, "grid": grid}
    if grid != case.place.grid:
        fields["watch_building"] = None
    if grid != case.place.grid or (address != case.place.address and building_name not in address):
        return fields | {"building": None, "household": None}
    return fields if address == case.place.address else fields | {"household": None}


def add_evidence(case: Case, command: AddEvidence, principal: Principal, *, now: datetime) -> Outcome:
    """补充佐证: add files to a case, without a change of state or an event."""
    actor = authorize_actor(case, Step.ADD_EVIDENCE, principal, command.expected_version, now=now)
    evidence = filter_new_evidence(case, validation.clean_evidence(command.evidence))
    row = check_step(case, Step.ADD_EVIDENCE, actor, evidence=evidence)
    stage = _choose_stage(case, actor)
    return advance(
        case,
        row,
        actor,
        changes={"documents": add_documents(case, evidence, stage)},
        detail={"files": str(len(evidence)), "stage": stage},
    )


def remove_evidence(case: Case, command: RemoveEvidence, principal: Principal, *, now: datetime) -> Outcome:
    """删除照片: remove a file from the report; the timeline keeps its kind and hash."""
    actor = authorize_actor(case, Step.REMOVE_EVIDENCE, principal, command.expected_version, now=now)
    reason = validation.clean_text(command.reason, "reason")
    named = tuple(each for each in case.report_files if each.media_id == command.media)
    row = check_step(case, Step.REMOVE_EVIDENCE, actor, text=reason, evidence=named)
    return advance(
        case,
        row,
        actor,
        changes={"documents": tuple(each for each in case.documents if each not in named)},
        detail={"kind": named[0].kind, "sha256": named[0].sha256} | ({"reason": reason} if reason else {}),
    )


def add_text(
    case: Case,
    command: AddText,
    principal: Principal,
    *,
    recognised: Recognition | None = None,
    now: datetime,
) -> Outcome:
    """补充说明: add text to the report; `recognised` is the danger found in that text.

    If the report was only spoken, what staff write down also becomes the report's text, so that lists and
    departments can show it.
    """
    actor = authorize_actor(case, Step.ADD_TEXT, principal, command.expected_version, now=now)
    return apply_addition(case, command, actor, recognised=recognised)


def apply_addition(case: Case, command: AddText, actor: Actor, *, recognised: Recognition | None) -> Outcome:
    """Add text to a report, for an actor who is already authorized."""
    now = actor.now
    actor = actor.after(case)
    text = validation.clean_text(command.text, "text")
    evidence = validation.clean_evidence(command.evidence)
    row = check_step(case, Step.ADD_TEXT, actor, text=text, evidence=evidence)
    is_written_down = case.unheard and not case.report.text and actor.by is not By.REPORTER
    documents = add_documents(case, evidence, Stage.REPORT)
    if actor.by is not By.REPORTER:
        documents = tuple(replace(each, unheard=False) for each in documents)
    # Beside a recording, the words may only ask the reader to listen.
    may_state_place = case.danger.is_active and all(
        each.kind is not MediaKind.SOUND for each in command.evidence
    )
    return advance(
        case,
        row,
        actor,
        changes={
            "text": text if is_written_down else case.report.text,
            "address": add_stated_place(case.place.address, text) if may_state_place else case.place.address,
            "additions": (*case.report.additions, Addition(at=actor.now, role=actor.by, text=text)),
            "documents": documents,
            "danger": alarms.add_recognition(case, recognised, now=now),
        },
        detail={"text": text},
        event_fields={
            "state": case.state,
            "lead": case.work.lead,
            "suspected": recognised is not None,
        },
    )


def correct_result(case: Case, command: CorrectResult, principal: Principal, *, now: datetime) -> Outcome:
    """更正答复: record a department's correction of its result, without a change of state.

    The lead's text replaces that of a conclusion, unless it is about a wrong file. The timeline keeps
    the id, kind and hash of a file that is removed.
    """
    actor = authorize_actor(case, Step.CORRECT_RESULT, principal, command.expected_version, now=now)
    text = validation.clean_text(command.text, "text")
    evidence = validation.clean_evidence(command.evidence)
    row = check_step(case, Step.CORRECT_RESULT, actor, text=text, evidence=evidence)
    documents = add_documents(case, evidence, Stage.RESULT)
    detail = {"text": text, "department": principal.department or ""}
    if command.media is not None:
        if principal.department_at(case.place.community) != case.work.lead:
            raise Forbidden("only the lead removes a file of its result")
        wrong = _find_removable(case, documents, command.media)
        documents = tuple(each for each in documents if each != wrong)
        detail |= {"removed": str(wrong.media_id), "kind": wrong.kind, "sha256": wrong.sha256}
    elif row.emits and case.conclusion is not None and is_lead(case, principal):
        conclusion = replace(
            case.conclusion, position=case.version + 1, on=to_local_day(actor.now), copied=False
        )
        outcome = advance(
            add_worker(case, principal),
            row,
            actor,
            changes={"documents": documents, "proceeding": replace(get_record(case), conclusion=conclusion)},
            detail=detail | {"finding": conclusion.finding.value},
            event_fields={"news": CONCLUSION_CORRECTED},
        )
        return outcome._replace(entries=(replace(outcome.entries[0], step=Step.CONCLUDE),))
    return advance(case, row, actor, changes={"documents": documents}, detail=detail)


def _find_removable(case: Case, documents: tuple[Document, ...], media_id: UUID) -> Document:
    """Return the file to remove from the latest result, checking that the result does not need it.

    Raises: Invalid, EvidenceMissing.
    """
    own = [each for each in documents if (each.stage, each.cycle) == (Stage.RESULT, case.work.cycle)]
    wrong = next((each for each in own if each.media_id == media_id), None)
    if wrong is None:
        raise Invalid("this file is not, or no longer, attached here; reload the page", field="media")
    if case.is_written:
        return wrong
    left = {each.kind for each in own if each != wrong}
    if (
        wrong.kind is MediaKind.PHOTO
        and case.classification.kind in VISIBLE_KINDS
        and MediaKind.PHOTO not in left
    ):
        raise EvidenceMissing(missing="photo")
    if not left & {MediaKind.PHOTO, MediaKind.DOCUMENT}:
        raise EvidenceMissing(missing="document")
    return wrong


def _choose_stage(case: Case, actor: Actor) -> Stage:
    """Return the stage of added files: report for the reporter, result for a department, else check."""
    if actor.account is not None and actor.account == case.report.reporter_id:
        return Stage.REPORT
    return Stage.RESULT if actor.by is By.DEPARTMENT else Stage.CHECK


DECISIONS = {RemoveEvidence: remove_evidence, CorrectResult: correct_result, AddEvidence: add_evidence}
