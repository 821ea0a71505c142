import type { MeetingView } from '../../api/types'
import { hasRole } from '../../session/session'
import { t } from './words'

/** Return whether the meeting's notes include a committee's reply to the invitation. */
export const hasReplied = ({ notes = [] }: MeetingView): boolean => notes.some(({ community }) => community)

/** Return whether attendance or any decision was recorded. A meeting closed without either was called off. */
export const wasHeld = ({ members, items, certified = [] }: MeetingView): boolean =>
  members != null || items.some(({ outcome }) => outcome) || certified.length > 0

/** Return a meeting's status label: how it ended, or what the user still has to do. */
export function meetingStatus(meeting: MeetingView): string {
  if (meeting.closed_at) return wasHeld(meeting) ? t.closed : t.calledOff
  if (hasRole('committee')) return hasReplied(meeting) ? '' : t.toReply
  if (meeting.members == null) return t.attendance
  return meeting.quorum ? '' : t.noQuorum
}

/** Return the meeting with an id, or the open one that has the case with that id on its agenda. */
export const findMeeting = (meetings: readonly MeetingView[], id: string): MeetingView | undefined =>
  meetings.find(each => each.meeting_id === id || (!each.closed_at && each.items.some(item => item.case_id === id)))
