"""Decision rules 议事规则 for residents and owners: a table of rules, and pure functions on it."""
