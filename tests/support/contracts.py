"""The commands that a module of the contracts defines."""

from contracts.rpc import Command


def commands_in(module):
    """Return them in the order of their definition, without base classes."""
    classes = (each for each in vars(module).values() if isinstance(each, type) and issubclass(each, Command))
    return [each for each in classes if each.__module__ == module.__name__ and "method" in vars(each)]
