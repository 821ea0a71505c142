"""The persons of a case who have died or left, and who may know it."""
