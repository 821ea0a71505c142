import type { MeetingView } from '../../api/types'
import { hasRole } from '../../session/session'
import { t } from './words'

export const hasReplied = ({ notes = [] }: MeetingView): boolean => notes.some(({ community }) => community)

/** A meeting that was closed without attendance or decisions was called off. */
export const wasHeld = ({ members, items, certified = [] }: MeetingView): boolean =>
  members != null || items.some(({ outcome }) => outcome) || certified.length > 0

/** Return how a meeting has ended, or what it waits for from the reader. */
export function stateOf(meeting: MeetingView): string {
  if (meeting.closed_at) return wasHeld(meeting) ? t.closed : t.calledOff
  if (hasRole('committee')) return hasReplied(meeting) ? '' : t.toReply
  return meeting.members == null ? t.attendance : meeting.quorum ? '' : t.noQuorum
}
