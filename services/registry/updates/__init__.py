"""Handlers of the updates to the register that grid workers hand in and service centres confirm."""
