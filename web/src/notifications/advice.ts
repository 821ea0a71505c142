import type { OwnContacts } from '../api/types'

export type Advice = 'registerPhone' | 'noTexts' | 'askForEmail' | 'noEmail' | 'noneConnected'

/**
 * Return how somebody whom no channel reaches can get one; nothing if the page offers all there is.
 * Text messages go to the phones in the register of residents, e-mail to the address of a member of staff's invitation.
 */
export function adviceFor(isResident: boolean, { items, linkable, connected = [] }: OwnContacts): Advice | null {
  if (items.length) return null
  if (isResident) return linkable.length ? null : connected.includes('sms') ? 'registerPhone' : 'noTexts'
  return connected.includes('email') ? 'askForEmail' : linkable.length ? 'noEmail' : 'noneConnected'
}

/** Return whether one of the channels that somebody has switched on has an address for them. */
export const isReached = ({ items }: OwnContacts, used: string[]): boolean =>
  items.some(({ channel }) => used.includes(channel))
