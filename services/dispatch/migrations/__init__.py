"""Migrations of dispatch's database."""
