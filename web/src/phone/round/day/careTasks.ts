/** What a grid worker owes to households: visits, promises, errands, watches and canvasses. */
import type { CommitmentView, UpdateDetails, WatchView } from '../../../api/types'
import { awaitsAnswer, commitmentLink } from '../../../care/round/link'
import { t as round } from '../../../care/round/words'
import { entries, waiting } from '../../../outbox/outbox'
import type { Entry } from '../../../storage/store'
import { addDays, localDay } from '../../../time/calendar'
import { formatDate } from '../../../time/format'
import { localized } from '../../../words/words'
import { withOutbox } from '../../canvass/canvasses'
import { getList, listChangesSince } from './lists'
import { dueAtTime, dueOnDay, noLaterThanToday, type Task } from './task'
import { t } from './words'

/** Return whether an entry fulfils or ends a commitment, or pauses it by reporting a death. */
function settles({ path, body }: Entry, { kind, commitment_id: id, household }: CommitmentView): boolean {
  if ([`/round/${id}/end`, `/round/${id}/completion`].includes(path) || body.keeps === id) return true
  const update = body.details as UpdateDetails | undefined
  const visited = update?.kind === 'death' ? update.household : body.met && body.household
  return kind === 'visit' && !!household && visited === household
}

/** Return a commitment as the server will have it after `changes`, or nothing if it leaves the list. */
function applyChanges(each: CommitmentView, changes: Entry[]): CommitmentView | [] {
  const settling = changes.filter(entry => settles(entry, each))
  if (!settling.length) return each
  if (each.kind !== 'visit' || settling.some(({ body }) => body.met !== 'not_home')) return []
  // If nobody was in, the visit is due again on the next day.
  const triedAt = Math.max(...settling.map(({ times, keptAt }) => times.done_at ?? keptAt))
  const moved = { ...each, due_on: addDays(triedAt, 1) }
  delete moved.change
  return moved
}

const commitmentRow = (each: CommitmentView) => ({ key: each.commitment_id, to: commitmentLink(each) })

function visitTask(each: CommitmentView, changes: Entry[]): Task {
  const isAnswered = changes.some(({ path, body }) => path === '/round/visits' && body.household === each.household)
  const change = !isAnswered && each.change
  const timing = dueOnDay(each.due_on)
  return {
    ...commitmentRow(each),
    ...(change && awaitsAnswer(each) ? noLaterThanToday(timing) : timing),
    kind: 'visit',
    title: localized(each.address),
    facts: [t.kinds.visit, change && round.changes[change], each.death && round.deaths[each.death], each.about],
  }
}

const promiseTask = (each: CommitmentView): Task => ({
  ...commitmentRow(each),
  ...dueOnDay(each.due_on),
  kind: 'promise',
  title: each.confidential ? round.confidentialPromise : each.about,
  facts: [
    t.kinds.promise,
    each.household && !each.confidential && localized(each.address),
    each.change && round.changes[each.change],
  ],
})

/** An errand is due today while the worker has the papers. It is never overdue while an office has them. */
function errandTask(each: CommitmentView, changes: Entry[]): Task {
  const handedIn = changes.find(({ path }) => path === `/round/${each.commitment_id}/submission`)
  const office = !each.lapsed && ((handedIn?.body.office as string | undefined) ?? each.errand?.office)
  return {
    ...commitmentRow(each),
    ...(office ? { group: 'later' } : noLaterThanToday(dueOnDay(each.due_on))),
    kind: 'errand',
    title: each.about,
    facts: [
      t.kinds.errand,
      localized(each.address),
      office && round.withOffice(office),
      each.lapsed ? round.lapsed : each.change && round.changes[each.change],
      each.papers_elsewhere && round.papersElsewhere,
      each.lacks_principal && round.noPrincipal,
    ],
  }
}

export function listCommitments(): Task[] {
  const changes = listChangesSince('round')
  return (getList('round')?.items ?? [])
    .flatMap(each => applyChanges(each, changes))
    .map(each => {
      if (each.kind === 'errand') return errandTask(each, changes)
      return each.kind === 'visit' ? visitTask(each, changes) : promiseTask(each)
    })
}

/** The promises and errands that have not been sent. They lead to where their entries can be changed. */
export const listUnsentCommitments = (): Task[] =>
  waiting.value.flatMap(({ key, path, body }): Task | [] => {
    if (path === '/round/errands') {
      const facts = [t.kinds.errand, round.errandWaits]
      const timing = noLaterThanToday(dueOnDay(String(body.until)))
      return { key, kind: 'errand', title: String(body.about), facts, to: '/errands', ...timing }
    }
    if (!body.promise) return []
    const title = body.confidential ? round.confidentialMatter : String(body.promise)
    return {
      key,
      kind: 'promise',
      title,
      facts: [round.promiseWaits],
      to: '/diary',
      ...dueOnDay(String(body.promise_by)),
    }
  })

function watchTask(each: WatchView): Task {
  const row = { key: each.commitment_id, kind: 'watch', title: localized(each.address), to: '/watches' } as const
  const timing = dueAtTime(each.expected_at)
  if (each.state !== 'open')
    // An alarm that has become a case is listed once, as that case.
    return { ...row, ...timing, key: each.case_id ?? row.key, group: 'danger', facts: [t.kinds.watch, t.noSignOfLife] }
  if (each.away_until && each.away_until >= localDay())
    return { ...row, group: 'later', facts: [t.kinds.watch, t.awayUntil(formatDate(each.away_until))] }
  const need = each.has_arrived ? round.changes.arrived : each.neighbours < 2 ? t.lacksNeighbour : null
  return { ...row, ...(need ? noLaterThanToday(timing) : timing), facts: [t.kinds.watch, need ?? each.about] }
}

export function listWatches(): Task[] {
  const changes = listChangesSince('watches')
  return (getList('watches')?.items ?? [])
    .filter(each => each.state !== 'ended' && !changes.some(({ path }) => path.includes(each.commitment_id)))
    .map(watchTask)
}

/** A finished canvass can still be opened, to correct an answer. */
export const listCanvasses = (): Task[] =>
  (getList('canvasses')?.items ?? []).map(listed => {
    const { canvass_id: id, title, total, remaining, due_on: dueOn, is_roll_call } = withOutbox(listed, entries.value)
    const kind = is_roll_call ? 'rollCall' : 'canvass'
    const timing = noLaterThanToday(listed.due_at ? dueAtTime(listed.due_at) : dueOnDay(dueOn))
    return {
      // A roll call has the id of its incident's main case.
      key: `${kind} ${id}`,
      kind,
      title,
      to: `/canvasses/${id}`,
      facts: [
        t.kinds[kind],
        remaining > 0 && t.left[listed.subject](remaining),
        is_roll_call ? remaining > 0 && timing.due : t.by(formatDate(dueOn)),
      ],
      group: remaining ? (is_roll_call ? 'danger' : timing.group) : 'done',
      due: `${total - remaining}/${total}`,
      ...(remaining > 0 && timing.group === 'late' && { dueTone: 'late' }),
    }
  })

/** Applicants and requests for help are handled on one page, and so have one row. */
export function listVolunteering(): Task[] {
  const { teams = [], tasks = [] } = getList('volunteers') ?? {}
  const applicants = teams.flatMap(({ roster = [] }) => roster.filter(({ accepted }) => !accepted)).length
  const requests = tasks.filter(({ state }) => state === 'open').length
  if (!applicants && !requests) return []
  const facts = [applicants > 0 && t.applicants(applicants), requests > 0 && t.requests(requests)]
  return [
    { key: 'volunteers', kind: 'volunteers', group: 'today', title: t.kinds.volunteers, facts, to: '/volunteers' },
  ]
}
