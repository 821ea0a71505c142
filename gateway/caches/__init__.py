"""Answers of services that the gateway keeps for a while."""
