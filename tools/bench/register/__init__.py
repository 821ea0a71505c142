"""The benchmark of counts and lists of residents."""
