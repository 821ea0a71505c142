"""The intake service, which owns each case from its report to its archiving."""
