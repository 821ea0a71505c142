"""The case aggregate: its life cycle, steps, handlers, repository and queries."""
