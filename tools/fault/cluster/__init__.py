"""`./qiaotou fault --cluster`: three broker nodes, of which one at a time is killed or cut off."""
