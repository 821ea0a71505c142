"""The copy of a person's data: what it holds, and its printable file."""
