"""The registry service: the district's places, reference data, accounts, residents and outgoing messages."""
