"""The checklist with which a district goes live."""

from contracts.registry.commands.setup import TickSetupStep
from contracts.registry.queries.setup import GetSetup
from gateway.auth.access import OPERATOR
from gateway.routing.routes import Routes

routes = Routes("setup", "The checklist with which a district goes live.")

routes.query("/setup", GetSetup, OPERATOR)
routes.command(
    "/setup/ticks",
    TickSetupStep,
    OPERATOR,
    problems=("key_reused",),
    example={"step": "calendar", "ticked": True},
)
