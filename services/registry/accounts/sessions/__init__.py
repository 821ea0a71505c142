"""Keeps residents' accounts and sessions in step with the register of residents."""
