/** Builds the rows for a resident's own matters on the home page. */
import {
  BookOpen,
  CircleCheck,
  CloudOff,
  FilePlus,
  HeartHandshake,
  Landmark,
  MessageCircleQuestionMark,
  PenLine,
  Star,
  Vote,
} from '@lucide/vue'
import type { Component } from 'vue'
import type { CaseSummary, ElectionView, HearingSummary, TermView, VoteSummary, WatchView } from '../../../api/types'
import { hasOwnWords } from '../../../district/procedures/procedureOf'
import { describeDeadline } from '../../../elections/office/term'
import { t as officeWords } from '../../../elections/office/words'
import { electionTitle, t as electionWords } from '../../../elections/words'
import { daysBetween, localDay } from '../../../time/calendar'
import { formatDateTime } from '../../../time/format'
import { localized } from '../../../words/words'
import { t } from './words'

export interface Row {
  to: string
  icon: Component
  title: string
  note: string
  /** The name of the row's button. A row that has one is a to-do. */
  action?: string | undefined
  isUrgent?: boolean
}

/** Return what a case asks of the user, if anything. `note` is its title. */
export function caseRow(subject: CaseSummary, note: string): Row | null {
  const { case_id, asks_you, asks_if_fixed, mine, state } = subject
  const row = (icon: Component, title: string, action: string) => ({
    to: `/cases/${case_id}`,
    icon,
    title,
    note,
    action,
  })
  if (asks_you) return row(MessageCircleQuestionMark, t.question, t.answer)
  // Only an application waits for its reporter without a question.
  if (mine && state === 'awaiting_reporter') return row(FilePlus, t.papers, t.addPapers)
  if (!asks_if_fixed && !(mine && state === 'checked')) return null
  return hasOwnWords(subject) ? row(Star, t.serviceRating, t.rate) : row(CircleCheck, t.isFixed, t.confirm)
}

export const voteRow = ({ vote_id, title, closes_at }: VoteSummary): Row => ({
  to: `/votes/${vote_id}`,
  icon: Vote,
  title,
  note: closes_at ? t.closes(formatDateTime(closes_at)) : '',
  action: t.vote,
})

export const minutesRow = ({ hearing_id, title }: HearingSummary): Row => ({
  to: `/hearings/${hearing_id}`,
  icon: PenLine,
  title: t.minutes,
  note: title,
  action: t.sign,
})

export const unsentRow = (count: number): Row => ({
  to: '/records',
  icon: CloudOff,
  title: t.unsent(count),
  note: '',
  action: t.look,
})

/** A watch over somebody else is a to-do on the day when a sign of life is due. */
export function watchRow({ commitment_id, state, expected_at, address }: WatchView): Row {
  const isUrgent = state !== 'open' && state !== 'ended'
  const isDue = isUrgent || daysBetween(localDay(), expected_at) <= 0
  return {
    to: `/watches#${commitment_id}`,
    icon: HeartHandshake,
    title: isUrgent ? t.missed : t.lookBy(formatDateTime(expected_at)),
    note: `${t.watch} · ${localized(address)}`,
    action: isDue ? t.look : undefined,
    isUrgent,
  }
}

/** Leads a winner to their account, and an election committee to its letters. */
export function termRow({ election_id, posts, handover }: TermView): Row {
  const { elected, electedHow, collect, letters, lettersHow, open } = officeWords.home
  const link = { to: `/office/${election_id}`, icon: Landmark }
  if (posts.some(each => each.is_yours && !each.is_active))
    return { ...link, title: elected, note: electedHow, action: collect }
  if (handover && !posts.some(each => each.invite_by === 'letter'))
    return { ...link, title: officeWords.handover, note: describeDeadline(handover), action: officeWords.record }
  return { ...link, title: letters, note: lettersHow, action: open }
}

export const electionRow = (election: ElectionView): Row => ({
  to: `/elections/${election.election_id}`,
  icon: Landmark,
  title: electionTitle(election),
  note: electionWords.youPreside,
  action: electionWords.open,
})

export const booksRow = (community: string): Row => ({
  to: `/books/${community}`,
  icon: BookOpen,
  title: officeWords.books,
  note: officeWords.supervising,
})
