"""Sends notify's messages, so that phone numbers and addresses never leave registry."""
