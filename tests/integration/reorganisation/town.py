"""A small district in the databases of registry, intake and governance, with the test as their broker."""

from datetime import UTC, date, datetime, timedelta
from importlib import import_module
from uuid import UUID, uuid4

import msgspec
import sqlalchemy as sa

from chassis.bus.inbound import Inbound
from chassis.context import Context
from chassis.data.clock import set_offset
from chassis.local_time import get_day_start
from chassis.principal import Principal
from contracts.governance.commands.funds import GrantBudget
from contracts.governance.queries import ListBalances
from contracts.intake.commands.cases import ReportCase, SettleOnSpot
from contracts.intake.views.cases import Channel
from contracts.registry.commands.community import SaveListing
from contracts.registry.commands.organisation import (
    ApproveReorganisation,
    ConsultOnReorganisation,
    DraftReorganisation,
    RecordElection,
)
from contracts.registry.commands.people import RegisterPerson
from contracts.registry.events import Tier
from contracts.registry.queries.accounts import GetAccount
from contracts.registry.queries.organisation import GetReorganisationFile
from contracts.registry.views import organisation as asks
from contracts.registry.views.community import Premises, PremisesUse, Tenure
from contracts.registry.views.people import Relation
from contracts.streams import is_subscribed
from contracts.vocabulary import Role
from demo.district.accounts import iter_demo_accounts
from demo.district.seed import define_accounts
from services.intake.changes.places import move_all
from services.registry import seed
from services.registry.demo import derive_account_id
from services.registry.places import reference_data
from services.registry.places.organisation.place import Place
from services.registry.reorganisation.enactment import enact_due
from tests.support.messages import a_command, answer_of
from tests.support.tables import empty

SERVICES = ("registry", "intake", "governance")
FOUNDED, FIRST_DAY = date(2012, 6, 1), date(2030, 3, 1)
COMMUNITIES = ("east", "north", "west")
_DATA = reference_data.read()
_ROOMS = Premises(use=PremisesUse.OFFICE, area_hundredths_m2=12_000, tenure=Tenure.OWNED, step_free=True)


def _places():
    """Three communities of two grids; each grid has two buildings with one household."""
    tree = [("140303", Tier.DISTRICT, None)]
    for community in COMMUNITIES:
        tree.append((community, Tier.COMMUNITY, "140303"))
        for grid in (f"{community}-1", f"{community}-2"):
            tree.append((grid, Tier.GRID, community))
            for each in (f"{grid}a", f"{grid}b"):
                tree += [(each, Tier.BUILDING, grid), (f"{each}-d", Tier.DOORWAY, each)]
                tree.append((f"{each}-h", Tier.HOUSEHOLD, f"{each}-d"))
    return [
        Place(
            code=code,
            tier=tier,
            parent=parent,
            name_zh=code,
            name_en=code,
            fictional=True,
            valid_from=FOUNDED,
        )
        for code, tier, parent in tree
    ]


def _at_home(demo):
    """Return an account of this town, named after its login."""
    community = "east" if demo.login == "resident" else demo.account.community
    return demo._replace(
        account=msgspec.structs.replace(demo.account, community=community, display_name=demo.login)
    )


def community(code):
    return asks.Founding(code=code, name_zh=code, name_en=code)


def grid(code, of):
    return asks.Founding(code=code, name_zh=code, name_en=code, community=of)


def plan(*, moved=None, ended=None, **more):
    return asks.ReorganisationPlan(
        moved=tuple(asks.Moving(place=place, to=to) for place, to in (moved or {}).items()),
        ended=tuple(asks.Ending(place=place, heir=heir) for place, heir in (ended or {}).items()),
        **more,
    )


MERGER = plan(founded=(community("new"),), ended={"east": "new", "west": "new"})


class Town:
    """The district on its first day, with the demo's accounts."""

    def __init__(self, databases, category="1201"):
        self.databases = databases
        self._services = {each: import_module(f"services.{each}.service") for each in SERVICES}
        self._told = dict.fromkeys(SERVICES, 0)
        for each in databases.values():
            empty(each, but={"figure_cursor"})
        self.today = FIRST_DAY
        self.wait(0)
        departments = [each for each in _DATA.departments if each.code in {"CGJ", "COM", "SFJ"}]
        categories = [each for each in _DATA.categories if each.code in {category[:2], category}]
        data = _DATA._replace(places=_places(), departments=departments, categories=categories, years=[])
        with databases["registry"].writing(Context.for_system()) as uow:
            seed.define(data, uow)
            define_accounts([_at_home(each) for each in iter_demo_accounts(data.places, departments)], uow)
        self.deliver()

    def wait(self, days):
        """Let days pass, and the timers run."""
        self.today += timedelta(days=days)
        ahead = get_day_start(self.today) + timedelta(hours=9) - datetime.now(UTC)
        for each in self.databases.values():
            with each.engine.begin() as connection:
                set_offset(connection, ahead, mode="test")
        enact_due(self.databases["registry"])
        self.deliver()

    def deliver(self):
        """Bring the events of each service to those that follow it, and let intake move its cases."""
        for source in (*SERVICES, "intake"):
            found = self.rows(
                source,
                "SELECT position, type, body FROM outbox WHERE position > :told ORDER BY 1",
                told=self._told[source],
            )
            self._told[source] = found[-1][0] if found else self._told[source]
            for name, service in self._services.items():
                batch = [
                    Inbound(bytes(body), "", type_, {})
                    for _, type_, body in found
                    if is_subscribed(name, type_)
                ]
                service.EVENTS.process(self.databases[name], batch)
                assert not self.rows(name, "SELECT * FROM inbox_parked")
            move_all(self.databases["intake"])

    def rows(self, service, sql, **given):
        with self.databases[service].reading() as connection:
            return [tuple(row) for row in connection.execute(sa.text(sql), given)]

    def who(self, login):
        """Return somebody of the staff at today's post, as the gateway would."""
        if not isinstance(login, str):
            return login
        key = derive_account_id(login)
        account = self.ask(GetAccount(account_id=key), Principal(subject=str(key)))
        scope = {
            name: code for name in ("community", "grid", "department") if (code := getattr(account, name))
        }
        return Principal(subject=str(key), roles=frozenset(account.roles), scope=scope)

    def ask(self, query, by=None):
        route = self._services[query.service].QUERIES.routes[query.method]
        context = Context(principal=by and self.who(by), correlation_id="t")
        found = route.handler(self.databases[query.service], context, query)
        return msgspec.json.decode(msgspec.json.encode(found), type=query.answer_type())

    def send(self, by, *commands):
        """Return the receipts or the refusals of commands that share a transaction."""
        service = commands[0].service
        batch = [a_command(each, self.who(by)) for each in commands]
        return [
            answer_of(each)
            for each in self._services[service].COMMANDS.process(self.databases[service], batch)
        ]

    def tries(self, by, command, /, **fields):
        return self.send(by, command(command_id=uuid4(), **fields))[0]

    def does(self, by, command, /, **fields):
        answer = self.tries(by, command, **fields)
        assert "detail" not in answer, answer
        return answer

    def draft(self, planned=None, *, days=1, **more):
        key, day = uuid4(), self.today + timedelta(days=days)
        self.does(
            "dispatcher",
            DraftReorganisation,
            reorganisation_id=key,
            title="调整",
            effective_on=day,
            plan=planned,
            **more,
        )
        return key

    def approve(self, key):
        self.does("dispatcher", ConsultOnReorganisation, reorganisation_id=key, until=self.today)
        self.does(
            "dispatcher", ApproveReorganisation, reorganisation_id=key, document="批复", opinions="赞成"
        )

    def election(self, key, code, body="committee", *members):
        held = {
            "body": asks.ElectedBody(body),
            "elected_on": self.today,
            "document": "报告单",
            "members": members,
        }
        return self.tries("dispatcher", RecordElection, reorganisation_id=key, community=code, **held)

    def reorganise(self, planned=None, *, days=1, **more):
        """Take a plan through to its day; each new community elects somebody who goes there."""
        key = self.draft(planned, days=days, **more)
        self.approve(key)
        file = self.file(key)
        for each in file.public.elections:
            if each.body == "committee":
                coming = next(one.account_id for one in file.staff if one.after == each.community)
                assert "code" not in self.election(key, each.community, "committee", coming)
        self.wait(days)
        assert self.file(key).public.state == "in_force"
        return key

    def file(self, key, by="dispatcher"):
        return self.ask(GetReorganisationFile(reorganisation_id=key), by)

    def grant(self, code, amount_fen):
        return self.does(
            "dispatcher",
            GrantBudget,
            entry_id=uuid4(),
            community=code,
            amount_fen=amount_fen,
            document="通知",
        )

    def balances(self):
        return {
            each.community: each.balance_fen for each in self.ask(ListBalances()).items if each.balance_fen
        }

    def rooms(self, code):
        key = uuid4()
        self.does(f"clerk-{code}", SaveListing, listing_id=key, name=f"{code}办公室", premises=_ROOMS)
        return key

    def report(self, code, by="resident"):
        said = {
            "text": "楼前的路灯三天不亮了，请来看看。",
            "occurred_at": get_day_start(self.today),
            "channel": Channel.APP,
            "separate": True,
        }
        return UUID(self.does(by, ReportCase, case_id=uuid4(), grid=code, **said)["case_id"])

    def settle(self, code):
        """Let the worker of a grid settle a matter on the spot, which closes its case."""
        said = {
            "text": "已经当场办好，居民满意。",
            "occurred_at": get_day_start(self.today),
            "confirmed": True,
        }
        said |= {"case_id": uuid4(), "grid": code, "category": "1201", "before": (), "after": ()}
        return UUID(self.does(f"worker-{code}", SettleOnSpot, **said)["case_id"])

    def resident(self, building, name="欧阳小花"):
        """Put somebody on record; return them as they sign in."""
        key, code = uuid4(), building.partition("-")[0]
        about = {"name": name, "birthday": date(1970, 1, 1), "relation": Relation.HEAD, "since": FOUNDED}
        self.does(f"clerk-{code}", RegisterPerson, person_id=key, household=f"{building}-h", **about)
        return Principal(subject=str(key), roles=frozenset({Role.RESIDENT}), scope={"community": code})
