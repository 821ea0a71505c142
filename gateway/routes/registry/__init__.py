"""Routes of registry: accounts, people, reference data and community life."""
