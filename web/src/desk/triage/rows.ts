import type { TriageItem } from '../../api/types'
import { dangersFirst, type DangerFacts } from '../../ui/danger/certainty'

/** The kinds of rows after the dangers, most urgent first. A recording may describe a danger, so it precedes other work. */
const PRIORITY = [
  'failed', // The server refused a decision on the report.
  'unheard', // Nobody has listened to the recording.
  'redaction',
  'release', // Later words, or a danger that the community leads, wait for a decision on who reads them.
  'supervised',
  'erasure',
  'overdue',
  'report',
  'check',
  'visit',
  'timeClaim', // A claimed time of completion awaits a ruling.
  'question',
] as const

type RowKind = (typeof PRIORITY)[number]

/** Work for the dispatcher other than classifying a report. */
export interface Task extends DangerFacts {
  kind: Exclude<RowKind, 'failed' | 'report'>
  caseId: string
  title: string
  detail: string
}

/** A report to classify, a task, or a report together with its tasks. */
export interface QueueRow {
  key: string
  /** Sorted by priority. */
  kinds: RowKind[]
  report?: TriageItem
  tasks: Task[]
}

/** Tasks that the report's own pane shows, so that they need no second row. */
const SHOWN_WITH_REPORT: RowKind[] = ['unheard', 'supervised']

const byPriority = (a: RowKind, b: RowKind): number => PRIORITY.indexOf(a) - PRIORITY.indexOf(b)

function reportRow(report: TriageItem, allTasks: Task[], hasFailed: boolean): QueueRow {
  const tasks = allTasks.filter(task => task.caseId === report.case_id && SHOWN_WITH_REPORT.includes(task.kind))
  const kinds: RowKind[] = ['report', ...tasks.map(task => task.kind)]
  if (hasFailed) kinds.push('failed')
  return { key: report.case_id, kinds: kinds.sort(byPriority), report, tasks }
}

const taskRow = (task: Task): QueueRow => ({
  key: `${task.kind} ${task.caseId}`,
  kinds: [task.kind],
  tasks: [task],
})

/** Return what a row's report or task says of a danger. */
const dangerFactsOf = (row: QueueRow): DangerFacts => row.report ?? row.tasks[0]!

function byUrgency(a: QueueRow, b: QueueRow): number {
  const [one, other] = [dangerFactsOf(a), dangerFactsOf(b)]
  return one.danger || other.danger ? dangersFirst(one, other) : byPriority(a.kinds[0]!, b.kinds[0]!)
}

/** Merge reports and tasks into one queue. Rows of equal priority keep the server's order. */
export function buildRows(reports: TriageItem[], tasks: Task[], hasFailed: (caseId: string) => boolean): QueueRow[] {
  const reportRows = reports.map(report => reportRow(report, tasks, hasFailed(report.case_id)))
  const attachedTasks = reportRows.flatMap(row => row.tasks)
  const taskRows = tasks.filter(task => !attachedTasks.includes(task)).map(taskRow)
  const uniqueRows = new Map([...reportRows, ...taskRows].map(row => [row.key, row]))
  return [...uniqueRows.values()].sort(byUrgency)
}
