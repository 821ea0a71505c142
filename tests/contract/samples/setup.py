"""One fixed instance of everything that is asked about the first-day checklist, and answered."""

from contracts.registry.commands.setup import TickSetupStep
from contracts.registry.queries.setup import GetSetup
from contracts.registry.views.setup import Setup, SetupStep, SetupTick, Vacancy
from contracts.vocabulary import DeliveryChannel, Name, Role
from tests.contract.samples.common import COMMAND

COMMANDS = (TickSetupStep(command_id=COMMAND, step=SetupStep.CALENDAR, ticked=True),)
QUERIES = (GetSetup(),)
ANSWERS = (
    SetupTick(step=SetupStep.CALENDAR, ticked=True),
    Setup(
        ready=True,
        communities=12,
        grids=80,
        outlined_grids=79,
        households=10_000,
        residents=20_000,
        staff=150,
        invited=3,
        vacancies=(Vacancy(role=Role.GRID_WORKER, places=(Name(zh="第九网格", en="Grid 9"),)),),
        channels=(DeliveryChannel.EMAIL,),
        ticked=(SetupStep.CALENDAR,),
    ),
)
