"""How money, tasks and the decisions under way follow a reorganisation."""
