"""Canvasses 排查: door-to-door checks of people, doors or premises."""
