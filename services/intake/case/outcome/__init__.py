"""The outcome of merged reports: each reporter decides whether their own problem is fixed."""
