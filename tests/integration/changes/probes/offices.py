"""Probes for registry's posts, Party offers, accounts, data requests and announcements."""

from uuid import UUID, uuid4

from msgspec.structs import replace

from chassis.context import Context
from chassis.principal import Principal
from contracts.governance.events import CommitteeElected, ElectedMember
from contracts.registry.commands.party import MakeOffer
from contracts.vocabulary import Post, Role
from services.registry.committees.committee import Supervisors
from services.registry.committees.repository import Committees
from services.registry.committees.succession import install_committee
from services.registry.demo import derive_account_id
from services.registry.service import COMMANDS
from tests.integration.changes.probe import Probe, Seen
from tests.integration.changes.world import CLERK, COMMUNITY, DISPATCHER, OTHER_COMMUNITY
from tests.support.messages import a_command

SECRETARY = str(derive_account_id(CLERK))


def writing(world):
    return world.cell.databases["registry"].writing(Context.for_system())


def elect(world, person):
    event = CommitteeElected(
        election_id=uuid4(),
        community=COMMUNITY,
        members=(ElectedMember(person_id=UUID(person.id), post=Post.MEMBER),),
        presiding=(),
        is_by_election=True,
        first_day=world.today,
        at=world.now,
    )
    with writing(world) as uow:
        install_committee(event, uow)
    return event.election_id


def read_post(world, _person, key):
    (post,) = world.get(DISPATCHER, f"/elections/{key}/term")["posts"]
    return Seen(is_open=post["is_serving"], place=COMMUNITY, told=world.list_messages(key))


def choose_supervisor(world, person):
    chosen = Supervisors(
        members=(UUID(person.id),), assembly_id=uuid4(), held_at=world.now, recorded_by=uuid4()
    )
    with writing(world) as uow:
        store = uow.store(Committees)
        store.write(replace(store.lock_by_community(COMMUNITY), supervisors=chosen))
    return chosen.assembly_id


def read_supervisor(world, person, key):
    chosen = world.row(
        "registry", "SELECT supervisors FROM committee WHERE community = :code", code=COMMUNITY
    )[0]
    is_open = person.id in chosen["members"] and not world.has_ended(COMMUNITY)
    return Seen(is_open=is_open, place=COMMUNITY, told=world.list_messages(key))


def name_secretary(world, _person):
    world.post(DISPATCHER, "/party/secretaries", {"account_id": SECRETARY})


def read_secretary(world, _person, _handle):
    named = world.row(
        "registry", "SELECT organisation FROM party_secretary WHERE account_id = :id", id=SECRETARY
    )
    query = "SELECT person, template FROM message WHERE template LIKE 'party.secretary%'"
    return Seen(is_open=named is not None, place=named and named[0], told=world.rows("notify", query))


def make_offer(world, person):
    name_secretary(world, person)
    # A session from the window cannot make an offer.
    member = Principal(subject=person.id, roles=frozenset({Role.RESIDENT}), scope={"community": COMMUNITY})
    offer = MakeOffer(command_id=uuid4(), offer_id=uuid4(), offer="会修电器", reach="周末打电话")
    COMMANDS.process(world.cell.databases["registry"], [a_command(offer, member)])
    return offer.offer_id


def read_offer(world, _person, key):
    query = "SELECT community FROM party_offer WHERE offer_id = :id AND ended_at IS NULL"
    found = world.row("registry", query, id=key)
    return Seen(is_open=found is not None, place=found and found[0], told=world.list_messages(key))


def list_own_acts(world, person):
    """Return the sign-outs and the deletion of a person: the service centre itself has caused them."""
    query = """
        SELECT cause FROM sign_out WHERE person_id = :id
        UNION ALL SELECT kind FROM data_request WHERE person_id = :id AND answered_by IS NOT NULL
    """
    return world.rows("registry", query, id=person.id)


def read_account(world, person, _handle):
    query = "SELECT roles, community FROM account WHERE account_id = :id"
    roles, community = world.row("registry", query, id=person.id)
    return Seen(is_open=bool(roles), place=community, told=list_own_acts(world, person))


def request_correction(world, person):
    wish = {"kind": "correction", "text": "出生日期登记错了"}
    return world.post(CLERK, f"/people/{person.id}/data-requests", wish)["request_id"]


def read_request(world, person, key):
    found = world.row("registry", "SELECT state, community FROM data_request WHERE request_id = :id", id=key)
    return Seen(is_open=found.state == "open", place=found.community, told=list_own_acts(world, person))


def announce(world, person):
    notice = {"places": [world.find_home(person.id).building], "text": "今晚停水，请提前储水。"}
    return world.post(CLERK, "/announcements", notice)["announcement_id"]


def read_announcement(world, _person, key):
    """It counts as open if a clerk who can end it still sees it."""
    clerk = next(each for code in (COMMUNITY, OTHER_COMMUNITY) for each in world.list_staff("clerk", code))
    listed = world.get(clerk, "/announcements")["items"]
    return Seen(is_open=any(each["announcement_id"] == key and not each["ended_at"] for each in listed))


PROBES = [
    Probe("post on a residents' committee", elect, read_post),
    Probe("supervisor's seat", choose_supervisor, read_supervisor),
    Probe("Party secretary's post", name_secretary, read_secretary),
    Probe("Party member's offer", make_offer, read_offer),
    Probe("resident's account", lambda world, person: world.token(person.id), read_account),
    Probe("data request", request_correction, read_request),
    Probe("announcement", announce, read_announcement),
]
