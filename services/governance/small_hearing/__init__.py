"""Small hearings 楼院听证: neighbours talk a matter over in their courtyard."""
