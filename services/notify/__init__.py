"""The notify service, which turns events into messages for the users concerned."""
