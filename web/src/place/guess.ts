/** The server requires a grid for every report, but an emergency must not wait for one. */
import { Unreachable } from '../api/call'
import { adviceFor } from '../danger/advice'
import { places, refreshReferenceData } from '../session/session'
import { neighbourhood } from './neighbourhood'
import { gridOf, sortByProximity, offeredPlaces, markAsGuessed } from './place'
import { findPlacesInText } from './placesInText'

/**
 * Return the likeliest grid for a danger that the server could not place, and an address that says so; null for any other
 * report. Throws: Unreachable, while the grids are not known.
 */
export async function guessedPlace(report: { text?: string; address?: string; danger?: boolean }) {
  const { text = '', address = '', danger } = report
  if (!danger && !adviceFor(text)) return null
  if (!places.value.length) await refreshReferenceData()
  if (!places.value.length) throw new Unreachable()
  const named = (await findPlacesInText({ text, address, near: null })).map(gridOf)
  const offered = offeredPlaces().filter(({ tier }) => tier === 'grid')
  const grids = sortByProximity(offered, null, neighbourhood.value).map(({ code }) => code)
  const grid = grids.find(code => named.includes(code)) ?? grids[0]
  return grid ? { grid, address: markAsGuessed(address) } : null
}
