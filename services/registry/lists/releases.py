"""Lists that a service centre releases to a department. Only ids are stored; values are read on demand."""

from datetime import timedelta

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.commands import CommandRoute, command
from chassis.processing.queries import answer_in_context
from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.registry.commands.lists import ReleaseList
from contracts.registry.queries.lists import RevealReleasedList
from contracts.registry.views.lists import ListColumn, PeopleFilter, ReleasedList, ResidentListing
from contracts.vocabulary import Role
from services.registry.lists.approvals import drop_service, filter_by_approval
from services.registry.lists.queries import disclose
from services.registry.residents.people.authority import require_served_community
from services.registry.residents.people.selection import select_people

READABLE_FOR = timedelta(days=30)
_ADD = sa.text("""
INSERT INTO list_release (release_id, department, columns, person_ids, released_at)
VALUES (:release_id, :department, :columns, :person_ids, :now)
""")
_FIND = sa.text("""
SELECT columns, person_ids, ARRAY(
    SELECT DISTINCT household FROM residence WHERE person_id = ANY(person_ids) AND valid_to IS NULL
) AS households
FROM list_release WHERE release_id = :release_id AND department = :department AND released_at > :oldest
""")
_DEPARTMENT = sa.text("SELECT name_zh, name_en FROM department WHERE code = :code")


def release_list(message: ReleaseList, uow: UnitOfWork) -> ReleasedList:
    """提供名单: store which persons are on a list, and log its release to a department.

    Raises: Forbidden, Invalid.
    """
    within = [require_served_community(uow.principal)]
    wanted = drop_service(message.filter) if uow.principal.has(Role.CLERK) else message.filter
    people = select_people(uow.connection, wanted, within=within, today=to_local_day(uow.now))
    people = filter_by_approval(uow.connection, people, message.filter, department=message.department)
    if not people:
        raise Invalid("nobody in your register matches; report the task as done with its counts")
    reason = _describe_release(message.department, uow)
    disclose(
        uow,
        people,
        message.filter,
        message.columns,
        reason=reason,
        in_chinese=True,
        department=message.department,
    )
    release = {
        "release_id": message.release_id,
        "department": message.department,
        "columns": [each.value for each in message.columns],
        "person_ids": [each.person_id for each in people],
        "now": uow.now,
    }
    uow.connection.execute(_ADD, release)
    return ReleasedList(release_id=message.release_id, people=len(people), until=uow.now + READABLE_FOR)


def reveal_released(database: Database, context: Context, query: RevealReleasedList) -> ResidentListing:
    """Return the persons on a released list who still live here, and log the disclosure.

    Raises: Forbidden, NotFound.
    """
    with database.writing(context) as uow:
        department = uow.principal.scope.get("department")
        if department is None or not uow.principal.has(Role.DEPARTMENT):
            raise Forbidden
        params = {"release_id": query.release_id, "department": department, "oldest": uow.now - READABLE_FOR}
        found = uow.connection.execute(_FIND, params).one_or_none()
        if found is None:
            raise NotFound("no names are open to you; ask the service centre to release them")
        released = set(found.person_ids)
        at_home = select_people(
            uow.connection,
            PeopleFilter(age_on=query.filter.age_on),
            within=found.households,
            today=to_local_day(uow.now),
        )
        return disclose(
            uow,
            [each for each in at_home if each.person_id in released],
            query.filter,
            tuple(map(ListColumn, found.columns)),
            reason=_describe_release(department, uow),
            in_chinese=query.in_chinese,
            department=department,
        )


def _describe_release(department: str, uow: UnitOfWork) -> str:
    zh, en = uow.connection.execute(_DEPARTMENT, {"code": department}).first() or (department, department)
    return f"名单：由服务中心提供给{zh} a list that the service centre released to {en}"


COMMANDS: tuple[CommandRoute, ...] = (command(ReleaseList, release_list),)
QUERIES = (answer_in_context(RevealReleasedList, reveal_released),)
