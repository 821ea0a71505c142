import { findPlace, isBuildingFilled, locateInDistrict, ownGrids } from '../../place/place'
import { nameOf, words } from '../../words/words'
import type { Report } from './state'
import { t } from './words'

interface PlaceSummary {
  title: string
  /** Where the place comes from, unless the reporter has chosen it. */
  note?: string
}

/** Describe the place that the reporter has given, or that was filled in for them; null if there is none. */
function describeGiven({ values }: Report): PlaceSummary | null {
  const { grid, home, address, point, locatedAt, filledHome, scanned } = values
  const name = nameOf(home ?? findPlace(grid))
  const title = address.includes(name) ? address.trim() : `${name} ${address}`.trim()
  if (!title) return point && !locatedAt ? { title: t.pinned } : null
  if (isBuildingFilled(values) || home?.code === filledHome) return { title, note: t.fromWords }
  return grid === scanned?.grid ? { title, note: t.fromCard } : { title }
}

/** Describe where a report goes: to the given place, else to the phone's position, else to the reporter's own grid. */
export function describePlace(report: Report): PlaceSummary {
  const given = describeGiven(report)
  if (given) return given
  const { point } = report.values
  const nearby = point && locateInDistrict(point)
  if (point && nearby !== 'outside') return { title: nearby ? t.near(nameOf(nearby)) : t.here, note: t.fromPhone }
  const [ownGrid, ...further] = ownGrids()
  if (further.length) return { title: t.ownGrid }
  if (ownGrid) return { title: nameOf(findPlace(ownGrid)) || t.ownGrid }
  // A danger is never assumed to be at home.
  if (report.values.danger) return { title: words.whereIsIt, note: t.placeIfKnown }
  if (report.defaultsToHome.value) return { title: t.nearHome, note: t.unlessNamed }
  return { title: words.whereIsIt, note: t.chooseOrWrite }
}
