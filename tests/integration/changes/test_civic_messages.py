"""The committee can read who needs its attention, and each message leads to the matter's page."""

from tests.integration.changes.probe import load_probes
from tests.integration.changes.world import COMMITTEE


def test_the_message_about_a_death_has_the_matters_title_and_page(world, cast):
    probes, keys = load_probes(), []
    for matter in ("place at a hearing", "place at an assembly", "candidacy"):
        keys.append(probes[matter].open(world, cast.persons[matter]))
        world.record_death(cast.persons[matter].id)
    world.settle()
    messages = world.get(COMMITTEE, "/messages?everything=true")["items"]
    titles = {each["path"]: each["text_zh"].rpartition("：")[0] for each in messages}
    hearing, assembly, vote = keys
    assert titles == {
        f"/desk/decisions#hearing-{hearing}": "“幼儿园听证会”",
        f"/desk/decisions#assembly-{assembly}": "“居民代表会议”",
        f"/desk/decisions#{vote}": "“居民代表选举”",
        "/desk/decisions#representatives": "",
    }
