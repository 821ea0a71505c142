"""Residents' assemblies and their representatives."""

from chassis.features import Feature, kept
from services.governance.assembly import handlers, queries, register_handlers, todos
from services.governance.assembly.matters import MATTERS

ASSEMBLIES = Feature(
    commands=(*handlers.COMMANDS, *register_handlers.COMMANDS),
    queries=queries.QUERIES,
    tables=(
        kept(
            "assembly",
            "assembly_sign_in",
            "representative_register",
            why="they prove that a published decision had its quorum",
        ),
    ),
    matters=MATTERS,
    todos=todos.TODOS,
)
