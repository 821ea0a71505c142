"""Accounts, their roles and places, and the ways to sign in."""
