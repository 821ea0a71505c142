"""Undoing imports: what each import wrote is kept, and put back where nobody has acted on it since."""
