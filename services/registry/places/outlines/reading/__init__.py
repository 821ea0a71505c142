"""Reads the files of map programs. Only `program` imports these modules, in a process of its own."""
