"""Updates to the register that grid workers hand in: their values and their table."""
