"""Adding, removing and bringing back departments."""
