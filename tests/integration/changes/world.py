"""A small district in an inline cell, in which people die, move and leave their posts through the API."""

import time
from datetime import timedelta
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa

from chassis.context import Context
from chassis.data import clock
from chassis.features import AfterChanges, WhenDue
from chassis.local_time import to_local_day
from contracts.changes import Change
from demo.district.accounts import make_demo_account
from demo.district.seed import define_accounts
from demo.http_client import RefusedError
from gateway.background.doors import copy_doors
from gateway.background.eraser import Eraser
from gateway.clock import READ_AGAIN_S
from services.registry.accounts.passwords import get_password_hasher
from services.registry.accounts.repository import AccountStore, Credential, CredentialStore
from services.registry.demo import OPERATOR, PASSWORD, derive_account_id
from tests.integration.loop.inline_cell import SERVICES, InlineClient
from tests.support.features import list_features

API, DISPATCHER = "/api/v1", "dispatcher"
COMMUNITY, OTHER_COMMUNITY = "c05", "c06"
HOME_GRID, NEXT_GRID, FAR_GRID = "c05-g01", "c05-g02", "c06-g01"
WORKER, CLERK, COMMITTEE = f"worker-{HOME_GRID}", f"clerk-{COMMUNITY}", f"committee-{COMMUNITY}"
_TIMERS = [
    (service, timer)
    for service in SERVICES
    for feature in list_features(service)
    for timer in feature.timers
    if isinstance(timer, AfterChanges | WhenDue)
]
_HOME = """
SELECT household, place_above(household, 'building') AS building, place_above(household, 'grid') AS grid,
    place_above(household, 'community') AS community, valid_to IS NULL AS is_current
FROM residence WHERE person_id = :id ORDER BY valid_from DESC LIMIT 1
"""
# Only the demo's logins have a dash. The password of an elected member's account is not known.
_STAFF_IN_OFFICE = """
SELECT login FROM credential JOIN account USING (account_id)
WHERE roles ? :role AND (community = :place OR grid = :place) AND strpos(login, '-') > 0 ORDER BY login
"""


class Person(NamedTuple):
    """A resident, with the home that they had at first. `id` also serves as their login in `World`."""

    id: str
    name: str
    household: str


class World:
    """Sends requests as a login or as a resident, runs the services' timers, and applies changes."""

    def __init__(self, app, cell):
        self.cell, self.client = cell, InlineClient(app, cell)
        # Two people who live in the same building as the probes' persons.
        self.neighbours: list[str] = []
        # The ids of those who have died, left the district or their post, or were deleted.
        self.gone: set[str] = set()
        self._tokens = {}

    def post(self, who, path, body=None):
        return self.client.post(f"{API}{path}", body or {}, token=self.token(who))

    def get(self, who, path):
        return self.client.get(f"{API}{path}", token=self.token(who))

    def token(self, who):
        """Return the token of a login, or of a resident who signs in with a code from the window."""
        if who not in self._tokens:
            if self.row("registry", "SELECT FROM credential WHERE login = :login", login=who) is not None:
                session = self.client.post(f"{API}/sessions", {"login": who, "password": PASSWORD})
            else:
                code = self.post(self.find_clerk_of(who), f"/people/{who}/window-codes")["code"]
                session = self.client.post(f"{API}/sessions/window", {"code": code})
            self._tokens[who] = session["token"]
        return self._tokens[who]

    def give_password(self, person_id):
        """Let a resident sign in as herself, which a code from the window does not prove."""
        # The first sign-in opens the account.
        self.token(person_id)
        del self._tokens[person_id]
        with self.cell.databases["registry"].writing(Context.for_system()) as uow:
            store, password = uow.store(CredentialStore), get_password_hasher().hash(PASSWORD)
            store.prefetch([person_id])
            store.put(person_id, Credential(UUID(person_id), password))

    def rows(self, service, query, **params):
        with self.cell.databases[service].engine.connect() as connection:
            return connection.execute(sa.text(query), params).all()

    def row(self, service, query, **params):
        return next(iter(self.rows(service, query, **params)), None)

    @property
    def now(self):
        return self.row("registry", "SELECT cell_now()")[0]

    @property
    def today(self):
        return to_local_day(self.now)

    def day(self, later=0):
        """Return today, or a later day, as the API takes it."""
        return str(self.today + timedelta(days=later))

    def find_home(self, person_id):
        """Return a person's latest household, building, grid and community, or None if they were deleted."""
        return self.row("registry", _HOME, id=person_id)

    def list_staff(self, role, place):
        """Return the logins of those who have a role in a grid or a community today."""
        return [each.login for each in self.rows("registry", _STAFF_IN_OFFICE, role=role, place=place)]

    def find_clerk_of(self, person_id):
        return self.list_staff("clerk", self.find_home(person_id).community)[0]

    def list_messages(self, about):
        """Return the recipient and template of each message about an id, unless the recipient is gone."""
        query = "SELECT person, template FROM message m WHERE m::text LIKE :id ORDER BY at, message_id"
        found = self.rows("notify", query, id=f"%{about}%")
        return tuple((str(to), template) for to, template in found if str(to) not in self.gone)

    def has_ended(self, place):
        query = "SELECT valid_to <= :today FROM place WHERE code = :code"
        return bool(self.row("registry", query, code=place, today=self.today)[0])

    def register(self, grid, estate, rows):
        """Register people in building 1 of an estate, from tuples of flat, relation, name and birthday."""
        clerk = self.list_staff("clerk", grid.partition("-")[0])[0]
        since = self.today - timedelta(days=1000)
        lines = [f"{grid},{estate}1号楼1单元{','.join(row)},{since}" for row in rows]
        table = "\n".join(["网格,住址,与户主关系,姓名,出生日期,入住日期", *lines]).encode()
        self.client.upload(
            f"{API}/people/import-jobs", "a.csv", table, token=self.token(clerk), kind="persons"
        )
        self.settle()
        found = [self.post(clerk, "/people/search", {"name": row[2]})["items"][0] for row in rows]
        return [
            Person(each["person_id"], row[2], each["household"])
            for each, row in zip(found, rows, strict=True)
        ]

    def settle(self):
        """Run the timers that follow changes and deadlines, until they cause no more events."""
        while True:
            self.cell.deliver()
            before = self.cell.messages["events"]
            for service, timer in _TIMERS:
                timer.run(self.cell.databases[service])
            self.cell.deliver()
            if self.cell.messages["events"] == before:
                copy_doors(self.cell)
                return

    def advance(self, by):
        """Move the cell's clock forward, and do what falls due."""
        for database in self.cell.databases.values():
            with database.engine.begin() as connection:
                ahead = connection.scalar(sa.text("SELECT ahead FROM cell_clock"))
                clock.set_offset(connection, ahead + by, mode="test")
        self._tokens.clear()
        self.settle()

    def record_death(self, person_id):
        self._correct(person_id, {"died_on": self.day()})
        self.gone.add(person_id)

    def undo_death(self, person_id):
        self._correct(person_id, {"remove": ["died_on"]})
        self.gone.remove(person_id)

    def move(self, person_id, household):
        """Move a person to a household, or out of the district if that is None."""
        to = {} if household is None else {"household": household, "relation": "parent"}
        self.post(self.find_clerk_of(person_id), f"/people/{person_id}/residence", {"on": self.day(), **to})
        if household is None:
            self.gone.add(person_id)

    def delete(self, person_id):
        """Have two clerks delete a person, unless their data is still needed."""
        clerks = self.list_staff("clerk", self.find_home(person_id).community)
        path = f"/people/{person_id}/data-requests"
        query = "SELECT request_id FROM data_request WHERE person_id = :id AND kind = 'deletion'"
        if self.row("registry", query, id=person_id) is None:
            self.post(clerks[0], path, {"kind": "deletion", "text": "本人到窗口申请"})
        request_id = self.row("registry", query, id=person_id).request_id
        try:
            for clerk in clerks[:2]:
                self.post(clerk, f"{path}/{request_id}/answer", {"agreed": True})
        except RefusedError as refusal:
            if refusal.code != "data_still_needed":
                raise
            return
        self.gone.add(person_id)
        Eraser(self.cell, lambda _: None).erase_all()

    def transfer_building(self, building, grid):
        self.post(OPERATOR, "/reference/places", {"code": building, "parent": grid, "on": self.day()})

    def merge(self, community, heir):
        """End a community. Its grids and its staff go to the heir."""
        staff = self.get(DISPATCHER, "/organisation/staff")["items"]
        grids = "SELECT code FROM place WHERE parent = :code AND valid_to IS NULL"
        plan = {
            "moved": [
                {"place": each.code, "to": heir} for each in self.rows("registry", grids, code=community)
            ],
            "ended": [{"place": community, "heir": heir}],
            "staff": [
                {"account_id": each["account_id"], "community": heir}
                for each in staff
                if each["community"] == community and each["grid"] is None
            ],
        }
        draft = {"title": "两个社区合并", "effective_on": self.day(), "plan": plan}
        path = f"/reorganisations/{self.post(DISPATCHER, '/reorganisations', draft)['reorganisation_id']}"
        self.post(DISPATCHER, f"{path}/consultation", {"until": self.day()})
        self.post(DISPATCHER, f"{path}/approval", {"document": "区政府批复", "opinions": "没有异议。"})
        self.settle()
        assert self.has_ended(community)
        # The gateway learns of a reorganisation with its next reading of the clock.
        time.sleep(READ_AGAIN_S)
        self._tokens.clear()

    def replace_staff(self, login):
        """Close an account without a successor, after `next-LOGIN` has been given the same post."""
        account_id = derive_account_id(login)
        with self.cell.databases["registry"].writing(Context.for_system()) as uow:
            post = uow.store(AccountStore).get(account_id).value
            places = {"community": post.community, "grid": post.grid, "department": post.department}
            define_accounts([make_demo_account(f"next-{login}", "新同事", *post.roles, **places)], uow)
        self.post(OPERATOR, f"/accounts/{account_id}/close")
        self.gone.add(str(account_id))

    def apply(self, change, persons, homes, *, staff=()):
        """Apply a change to persons of the home grid; `homes` has a household in each of the other grids."""
        if change is Change.BUILDING_TRANSFER:
            self.transfer_building(self.find_home(persons[0].id).building, FAR_GRID)
        elif change is Change.REORGANISATION:
            self.merge(COMMUNITY, OTHER_COMMUNITY)
        elif change is Change.STAFF_DEPARTURE:
            for login in dict.fromkeys((WORKER, CLERK, COMMITTEE, *staff)):
                self.replace_staff(login)
        else:
            for person in persons:
                {
                    Change.DEATH: self.record_death,
                    Change.DEATH_UNDONE: self.undo_death,
                    Change.MOVE_IN_COMMUNITY: lambda each: self.move(each, homes[NEXT_GRID]),
                    Change.MOVE_TO_OTHER_COMMUNITY: lambda each: self.move(each, homes[FAR_GRID]),
                    Change.MOVE_AWAY: lambda each: self.move(each, None),
                    Change.DELETION: self.delete,
                }[change](person.id)
        self.settle()

    def _correct(self, person_id, body):
        body = {**body, "reason": "家属持证明来登记"}
        self.post(self.find_clerk_of(person_id), f"/people/{person_id}/corrections", body)
