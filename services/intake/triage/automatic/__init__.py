"""Automatic dispatch 自动派单 (ADR 0054)."""
