"""The faults that can be injected into a running cell."""

from tools.fault.faults.planning import MIN_FAULTS, plan

__all__ = ["MIN_FAULTS", "plan"]
