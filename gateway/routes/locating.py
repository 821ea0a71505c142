"""Looks up the place of a report: its grid if it names none, and the building that was chosen."""

from collections.abc import Iterable, Mapping
from typing import Any

from chassis.rpc_client import NoAnswer, ServiceUnavailable
from contracts.limits import MAX_PLACE_LENGTH, MAX_TEXT_LENGTH
from contracts.registry.queries.reference import FindGrid
from contracts.registry.views.reference import GridFound, PlaceView
from contracts.vocabulary import Evidence, MentionSource, PlaceMention, Point, Role
from gateway.app_services import app_services, principal, send_query
from gateway.emergencies import find_dangers
from gateway.place_names import get_grid_code


def locate_report(report: Mapping[str, Any]) -> dict[str, Any]:
    """Return the fields of a report's command that are looked up: its grid, and the chosen place.

    A grid worker reports in their own grid. Registry finds the grid for workers with several, and for other
    callers.
    """
    return _to_fields(report, _locate(report))


def locate_and_check_report(report: Mapping[str, Any]) -> dict[str, Any]:
    """Return the looked-up fields, with `place_in_doubt` if an unclear place bars automatic dispatch.

    A report without a certain place gets a `mention`: an unconfirmed place found in its text. For a danger,
    the reporter's home counts only as such a mention.
    """
    is_call = principal().has(Role.HOTLINE)
    # For a call, only the address field determines the place, and not the text.
    found = _locate({**report, "text": ""} if is_call else report)
    fields = _to_fields(report, found)
    grid, chosen = found.grid, found.place
    if not grid or found.by_home:
        fields |= _mention_place(report, home=grid)
    if not grid or report.get("category") or report.get("danger"):
        return fields
    building = chosen.building.code if chosen else report.get("building") or None
    return fields | {"place_in_doubt": True} if _is_in_doubt(report, grid=grid, building=building) else fields


def _locate(report: Mapping[str, Any]) -> GridFound:
    """Return a report's grid and place. A grid that the report states comes first.

    Otherwise a grid worker's report stays in their own grids: in the one that is found, or else in the first.
    """
    own = principal().grids if principal().has(Role.GRID_WORKER) else ()
    known = report.get("grid") or (own[0] if len(own) == 1 else None)
    found = _find(report, is_grid_known=bool(known))
    if known:
        return GridFound(grid=known, place=found.place)
    if own and found.grid not in own:
        return GridFound(grid=own[0], place=found.place)
    return found


def _to_fields(report: Mapping[str, Any], found: GridFound) -> dict[str, Any]:
    """Return the command's fields for what was found; `found_grid` only if the report states no grid."""
    fields = {"found_grid": None if report.get("grid") else found.grid, "found_place": found.place}
    return {name: value for name, value in fields.items() if value}


def _is_danger(report: Mapping[str, Any]) -> bool:
    return bool(report.get("danger") or find_dangers(_get_place_texts(report)))


def _mention_place(report: Mapping[str, Any], *, home: str | None) -> dict[str, PlaceMention]:
    """Return the command's field `mention`, a likely but unconfirmed place; empty if there is none.

    That is normally the place that the report's words name. `home` is the reporter's grid, if the report was
    placed by nothing else. Unless the words contradict `home`, a danger then gets `home` as its mention, and
    any other report gets none.
    """
    names = app_services().place_names.get()
    address, text = _get_place_texts(report)
    mention = names and names.find_mention({MentionSource.ADDRESS: address, MentionSource.TEXT: text})
    if mention and (not home or _is_in_doubt(report, grid=home, building=None)):
        return {"mention": mention}
    if home and _is_danger(report):
        return {"mention": PlaceMention(code=home, source=MentionSource.HOME, start=0, end=0)}
    return {}


def _is_in_doubt(report: Mapping[str, Any], *, grid: str, building: str | None) -> bool:
    """Return whether a report's text names a different place, or the place names cannot be loaded."""
    names = app_services().place_names.get()
    return names is None or names.contradict(_get_place_texts(report), grid=grid, building=building)


def locate_correction(correction: Mapping[str, Any]) -> dict[str, Any]:
    """Return the building that a correction names as a field for its command."""
    code = correction.get("building")
    return {"found_place": send_query(FindGrid(building=code)).place} if code else {}


def locate_question(question: Mapping[str, Any]) -> dict[str, Any]:
    """Return the place that a question names, in case it turns out to describe a danger to life."""
    return _mention_place(question, home=None)


def find_named_places(report: Mapping[str, Any], near: str | None) -> list[PlaceView]:
    """Return the places that the address and the text of a report may mean."""
    names = app_services().place_names.get()
    return [] if names is None else names.find(_get_place_texts(report), near=near)


def _get_place_texts(report: Mapping[str, Any]) -> tuple[str, str]:
    return report.get("address", "")[:MAX_PLACE_LENGTH], report.get("text", "")[:MAX_TEXT_LENGTH]


def _find(report: Mapping[str, Any], *, is_grid_known: bool) -> GridFound:
    """Ask registry about the place of a report, unless there is nothing to find."""
    if chosen := report.get("household") or report.get("building"):
        try:
            return send_query(FindGrid(building=chosen))
        except ServiceUnavailable, NoAnswer:
            # It may be an emergency: with a grid it goes on, and has only the address that it came with.
            if not is_grid_known:
                raise
    if is_grid_known:
        return GridFound(grid=None)
    points = [report["point"]] if report.get("point") else []
    files = (each for name in ("evidence", "before", "after") for each in report.get(name, ()))
    return _infer_grid(report, (*points, *_read_positions(files)))


def _infer_grid(report: Mapping[str, Any], points: tuple[Point, ...]) -> GridFound:
    """Infer a report's grid from its position, its text and the reporter's home.

    A position away from home is preferred, then a place that the text names, then the home. The home is not
    used for a report about somewhere else, or for an anonymous danger.
    """
    found = send_query(FindGrid(points=points))
    if found.by_home and (report.get("elsewhere") or (report.get("anonymous") and _is_danger(report))):
        found = GridFound(grid=None)
    named = [get_grid_code(each) for each in find_named_places(report, near=found.grid)]
    if found.grid is None:
        return GridFound(grid=named[0] if len(set(named)) == 1 else None)
    if not named:
        return found
    if found.grid in named:
        # The text confirms the grid, so the result is not marked `by_home`.
        return GridFound(grid=found.grid)
    # People report from home what they saw elsewhere. Take the first named grid, since asking the reporter
    # to choose one could hold up a danger.
    is_home = not points or found.grid == send_query(FindGrid()).grid
    return GridFound(grid=named[0]) if is_home else found


def _read_positions(evidence: Iterable[Evidence]) -> Iterable[Point]:
    """Yield the positions in the metadata of photos and videos."""
    uploads = app_services().uploads
    found = uploads.find([each.media_id for each in evidence])
    for upload in found.values():
        capture = uploads.capture(upload)
        if capture.longitude_deg is not None and capture.latitude_deg is not None:
            yield Point(longitude_deg=capture.longitude_deg, latitude_deg=capture.latitude_deg)
