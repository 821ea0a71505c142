"""The schema migrations of registry's database."""
