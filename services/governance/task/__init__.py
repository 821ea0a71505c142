"""Tasks that departments assign to residents' committees, limited to the entry list 准入清单."""
