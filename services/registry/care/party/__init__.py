"""Party secretaries, branches and groups, and the offers of members."""
