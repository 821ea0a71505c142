import { BriefcaseBusiness, ClipboardCheck, DoorOpen, FileText, Megaphone, MessageSquare, Vote } from '@lucide/vue'
import type { Component } from 'vue'
import type { History, HistoryEntry, HistoryKind } from '../../api/types'
import { stateName } from '../../district/procedures/words'
import { hasRole } from '../../session/session'
import { dueDay } from '../../time/calendar'
import { now } from '../../time/clock'
import { formatDate, formatDuration } from '../../time/format'
import type { Tone } from '../../ui/tone'
import { localized } from '../../words/words'
import { t as canvass } from '../canvass/words'
import { t as round } from '../round/words'
import type { Members } from './history'
import { t } from './words'

// How an entry of a history is shown, wherever it is listed.

export const KIND_ICONS: Record<HistoryKind, Component> = {
  report: MessageSquare,
  application: FileText,
  errand: BriefcaseBusiness,
  visit: DoorOpen,
  check: ClipboardCheck,
  notice: Megaphone,
  decision: Vote,
}

const GOOD_STATES = ['closed', 'archived', 'kept', 'passed', 'certified']
const WAITING_STATES = ['awaiting_reporter', 'answered', 'checked', 'failed']

/** Return the address of an entry's own page. A visit and a notice have none: the entry says it all. */
export function entryLink({ kind, id, case_id, path }: HistoryEntry): string | undefined {
  if (case_id) return `/cases/${case_id}`
  if (kind === 'errand') return `/errands/${id}`
  if (kind === 'check') return hasRole('clerk') ? `/desk/canvasses#${id}` : `/canvasses/${id}`
  return path ?? undefined
}

export function stateLabel({ kind, state, is_open, detail, total, finding }: HistoryEntry): string {
  if (kind === 'check') return total == null ? canvass.results[(state ?? 'unvisited') as 'unvisited'] : ''
  if (!state) return ''
  if (kind === 'errand') return t.errandStates[state] ?? ''
  if (kind === 'visit') return round.metHow[state] ?? ''
  if (kind === 'decision' && detail === 'consultation') return is_open ? t.consulting : t.ended
  if (kind === 'decision') return t.voteStates[state] ?? (is_open ? t.underWay : t.ended)
  if (finding === 'refused' && !is_open) return t.refused
  return stateName({ state, ...(kind === 'application' && { restriction: { procedure: 'application' } }) })
}

export function stateTone({ state, finding }: HistoryEntry): Tone | undefined {
  if (WAITING_STATES.includes(state ?? '')) return 'wait'
  return GOOD_STATES.includes(state ?? '') && finding !== 'refused' ? 'good' : undefined
}

export function describeDue({ due_at, is_late }: HistoryEntry): string {
  if (!due_at) return ''
  return is_late ? t.lateBy(formatDuration(now() - Date.parse(due_at))) : t.by(formatDate(dueDay(due_at)))
}

/** Return whom an entry concerns, who deals with it, and how far it is. */
export function describeEntry(entry: HistoryEntry, names: History['names'], members: Members = []): string[] {
  const { person_id, by, department, missing_papers: papers, done, total, kind, detail } = entry
  return [
    members.find(each => each.person_id === person_id)?.name ?? localized(names[person_id ?? '']),
    papers?.length ? t.lacks(papers) : localized(names[department ?? '']),
    by,
    total != null && t.progress(done ?? 0, total),
    kind !== 'decision' && detail,
  ].filter((each): each is string => !!each)
}
