import { setPlaceFinder } from '../outbox/delivery'

// A script that cannot be loaded must not hold up a report.
setPlaceFinder(async entry => (await import('../place/namedBuilding').catch(() => null))?.addNamedBuilding(entry))
