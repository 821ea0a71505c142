from contracts.terms import TERMS
from contracts.vocabulary import Role
from tools.generate.lifecycle import MACHINES, chinese_words

NAMES = (
    "case",
    "order",
    "topic",
    "hearing",
    "assembly",
    "agenda_item",
    "vote",
    "commitment",
    "reorganisation",
    "agreement",
)


def test_every_state_and_step_of_a_life_cycle_has_its_words() -> None:
    assert tuple(TERMS.life_cycles) == NAMES
    for machine, terms in zip(MACHINES, TERMS.life_cycles.values(), strict=True):
        for words, named in ((machine.module.State, terms.states), (machine.module.Step, terms.steps)):
            assert {code: name.zh for code, name in named.items()} == chinese_words(words), words
            assert all(name.en for name in named.values())


def test_every_role_that_a_timeline_names_has_its_words() -> None:
    acting = {role for machine in MACHINES for row in machine.module.TABLE for role in row.roles}
    assert {*Role, *acting} == TERMS.roles.keys()
    assert all(TERMS.roles[role].zh == chinese_words(type(role))[role] for role in {*Role, *acting})
