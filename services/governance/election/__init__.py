"""Elections 选举 of a residents' committee: candidates and voting by mandate."""
