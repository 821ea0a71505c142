"""Small hearings 楼院听证: neighbours talk a matter over in their courtyard.

One never counts as the formal hearing that a listed subject needs. The committee chooses whom it invites and
writes the record alone, so it could otherwise clear the way to a binding vote in an afternoon.
"""
