import type { AgendaTask, CertifiedView, MeetingView } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { hasRole } from '../../session/session'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import { t as taskWords } from '../tasks/words'
import { t } from './words'

/** Return whether the meeting's notes include a committee's reply to the invitation. */
export const hasReplied = ({ notes = [] }: MeetingView): boolean => notes.some(({ community }) => community)

/** Return whether attendance or any decision was recorded. A meeting closed without either was called off. */
export const wasHeld = ({ members, items, certified = [] }: MeetingView): boolean =>
  members != null || items.some(({ outcome }) => outcome) || certified.length > 0

/** Return whether the meeting's day has yet to come, so that nothing can be recorded. */
export const isUpcoming = ({ held_on }: MeetingView): boolean => held_on > localDay()

/** Return who carries out a certified resolution and by when, as far as it names them. */
export function describeOwner({ lead, due_on }: CertifiedView): string {
  if (!due_on) return ''
  return lead ? t.adopted(nameOfCode(lead), formatFullDate(due_on)) : t.minutes.due(formatFullDate(due_on))
}

/** Return the resolution on a disputed task, with its owner and date. */
export function describeResolution({ dispute, assignment }: AgendaTask): string {
  const resolved = dispute.rulings?.slice(-1)[0]
  if (!resolved || !assignment) return t.minutes.undecided
  const owner = t.adopted(nameOfCode(assignment.owner), formatFullDate(assignment.due_on))
  return `${taskWords.outcomes[resolved.ruling]} · ${owner}\n${resolved.reason}`
}

/** Return a meeting's status label: how it ended, or what the user still has to do. */
export function meetingStatus(meeting: MeetingView): string {
  if (meeting.closed_at) return wasHeld(meeting) ? t.closed : t.calledOff
  if (hasRole('committee')) return hasReplied(meeting) ? '' : t.toReply
  if (meeting.members == null) return isUpcoming(meeting) ? '' : t.attendance
  return meeting.quorum ? '' : t.noQuorum
}

/** Return the meeting with an id, or the open one that has the case with that id on its agenda. */
export const findMeeting = (meetings: readonly MeetingView[], id: string): MeetingView | undefined =>
  meetings.find(each => each.meeting_id === id || (!each.closed_at && each.items.some(item => item.case_id === id)))
