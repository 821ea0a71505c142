import { PLACE_LABELS } from './words'

/** Return an address completed by an answer. The former address stays, or the case would lose its building. */
export function addressWith(address: string, answer: string): string {
  const label = PLACE_LABELS.find(each => answer.startsWith(each)) ?? ''
  const told = answer.slice(label.length).replace(/\s+/g, ' ').trim()
  if (told.includes(address)) return told
  return ` ${address} `.includes(` ${told} `) ? address : `${address} ${told}`
}
