"""Votes 表决: ballots, counting, and the signed bundle from which anyone can recount."""
