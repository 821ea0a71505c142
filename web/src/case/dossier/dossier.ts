import { Unreachable } from '../../api/call'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { CaseView, DeadlineView, DistrictView, EvidenceFile, Notes, OrderView, SealView } from '../../api/types'
import { readDistrict } from '../../district/district'
import { account } from '../../session/session'
import { now } from '../../time/clock'
import { formatExactTime, formatFullDate, formatDuration } from '../../time/format'
import { words } from '../../words/words'
import { namesWith, type Names } from '../names'
import { groupsOf } from '../pictures'
import { entriesOf } from '../record'
import { withSupervision } from '../steering/supervision'
import { storyOf, withName, type Line } from '../story'
import { t } from '../words'
import { t as ofDossier } from './words'

/** All that is on record about a case, as far as its reader may see it. A lost file has no `content`. */
export interface Dossier {
  view: CaseView
  names: Names
  lines: Line[]
  orders: OrderView[]
  deadlines: DeadlineView[]
  /** Oldest first; null if they were not asked for. */
  notes: Notes['items'] | null
  files: { label: string; file: EvidenceFile; content: string }[]
  seal: SealView | null
  district: DistrictView
  at: string
  by: string
}

export const fullMoment = (at: string): string => `${formatFullDate(at)} ${formatExactTime(at)}`

/** Return whether an order's lead kept its last deadline, or nothing if that is still open or no longer matters. */
export function punctuality(order: OrderView, { deadlines, at }: Pick<Dossier, 'deadlines' | 'at'>): string {
  const last = deadlines.filter(each => each.order_id === order.order_id && each.party === order.department).pop()
  if (!last) return ''
  const lateMs = Date.parse(order.completed_at ?? at) - Date.parse(last.due_at)
  if (order.completed_at)
    return lateMs > 0 ? ofDossier.completedLate(formatDuration(lateMs)) : ofDossier.completedInTime
  return lateMs > 0 && order.due_at && !order.ending ? ofDossier.overdue(formatDuration(lateMs)) : ''
}

/** Return a file as a `data:` address. Throws: Unreachable, since a dossier with a hole is none. */
async function contentOf({ url: link }: EvidenceFile): Promise<string> {
  const response = await fetch(link!).catch(() => null)
  const blob = response?.ok && (await response.blob().catch(() => null))
  if (!blob) throw new Unreachable(words.unreachable)
  return new Promise((resolve, reject) => {
    const reader = new FileReader()
    reader.onload = () => resolve(reader.result as string)
    reader.onerror = () => reject(new Unreachable(words.unreachable))
    reader.readAsDataURL(blob)
  })
}

async function withContents(evidence: EvidenceFile[]): Promise<Dossier['files']> {
  const files = []
  for (const group of groupsOf(evidence))
    for (const [index, file] of group.files.entries())
      files.push({ label: t.picture(group.label, index + 1), file, content: await contentOf(file) })
  const lost = evidence.filter(file => !file.url)
  return [...files, ...lost.map(file => ({ label: t.stages[file.stage] ?? '', file, content: '' }))]
}

/** Read a case anew, with its files. Throws: Problem, Unreachable. */
export async function gather(caseId: string, withNotes: boolean): Promise<Dossier> {
  const of = { case_id: caseId }
  const [view, timeline, orders, evidence, actors, supervision, deadlines, notes, departments, district] =
    await Promise.all([
      api.get(url('/cases/{case_id}', of)),
      api.get(url('/cases/{case_id}/timeline', of)),
      api.get(url('/cases/{case_id}/orders', of)),
      api.get(url('/cases/{case_id}/evidence', of)),
      api.get(url('/cases/{case_id}/actors', of)),
      api.get(url('/cases/{case_id}/supervision', of)),
      api.get(url('/cases/{case_id}/deadlines', of)),
      withNotes ? api.get(url('/cases/{case_id}/notes', of)) : null,
      api.get('/reference/departments'),
      readDistrict(),
    ])
  const names = { ...namesWith(() => departments.items), moment: fullMoment }
  const people = new Map(actors.items.map(({ position, name }) => [String(position), name]))
  const story = storyOf(entriesOf(timeline), orders.items, names)
  return {
    view,
    names,
    lines: withSupervision(story, supervision.items[0]).map(line => ({
      ...line,
      who: withName(line.who, people.get(line.key) ?? undefined),
    })),
    orders: [...orders.items].reverse(),
    deadlines: deadlines.items,
    notes: notes && [...notes.items].reverse(),
    files: await withContents(evidence.items),
    seal: view.seal ? await api.get(url('/cases/{case_id}/seal', of)) : null,
    district,
    at: new Date(now()).toISOString(),
    by: account.value?.display_name ?? '',
  }
}
