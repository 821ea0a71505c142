"""The signed bundle of a closed vote, from which anyone can recount it."""
