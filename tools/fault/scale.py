"""The sizes of a fault run."""

from dataclasses import dataclass

from tools.fault.load.loops import Pace


@dataclass(frozen=True)
class Scale:
    """The durations, paces and sizes of a run.

    `calm` is the pace without faults, which is measured for `calm_s`. `storm` is the pace during faults,
    which are `pause_s` apart. Each process is restarted `rounds` times. `backlog` is how many unsent messages
    are piled up, and `accepted` is the minimum number of accepted reports.
    """

    calm_s: float
    calm: Pace
    storm: Pace
    pause_s: float
    rounds: int
    backlog: int
    accepted: int


WHOLE = Scale(
    calm_s=75.0,
    calm=Pace(15.0, 200),
    storm=Pace(40.0, 64),
    pause_s=1.0,
    rounds=8,
    backlog=10_000,
    accepted=20_000,
)
SHORT = Scale(
    calm_s=15.0,
    calm=Pace(10.0, 100),
    storm=Pace(40.0, 48),
    pause_s=0.5,
    rounds=1,
    backlog=1_000,
    accepted=800,
)
CLUSTER = Scale(
    calm_s=10.0,
    calm=Pace(5.0, 50),
    storm=Pace(20.0, 100),
    pause_s=5.0,
    rounds=0,
    backlog=0,
    accepted=500,
)
