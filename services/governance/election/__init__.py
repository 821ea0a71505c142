"""Elections 选举 of a residents' committee: the election committee, rounds, candidates and mandates."""
