import { PLACE_LABELS } from './words'

/** Append the reporter's answer to an address. The old address stays, because it names the building. */
export function extendAddress(address: string, answer: string): string {
  const label = PLACE_LABELS.find(prefix => answer.startsWith(prefix)) ?? ''
  const place = answer.slice(label.length).replace(/\s+/g, ' ').trim()
  if (place.includes(address)) return place
  const isAlreadyInAddress = ` ${address} `.includes(` ${place} `)
  return isAlreadyInAddress ? address : `${address} ${place}`
}
