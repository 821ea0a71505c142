"""The registry service: places, residents, accounts, messages to people, care and committees."""
