"""Migrations of governance's database."""
