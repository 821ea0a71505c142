"""The dispatch service 派遣: work orders for departments, their deadlines, and responsibilities."""
