/** The running canvasses as this phone knows them: the server's last answer, and what has been entered since. */
import { computed, watch } from 'vue'
import { useQuery } from '../../api/query'
import type { AddCanvassPremises, AnswerCanvass, CanvassTargetView, CanvassView, ReportedHome } from '../../api/types'
import { entries, waiting } from '../../outbox/outbox'
import type { Entry } from '../../storage/store'
import { localDay, toLocalDay } from '../../time/calendar'
import { isPast } from '../../time/clock'
import { toServerTime } from '../../time/clock'
import { redactCanvasses } from './offlineCopy'
import { t } from './words'

export const isDone = ({ result }: CanvassTargetView): boolean => !!result && result !== 'not_home'

/** Describe the report that has put a home on a roll call. */
export const describeReport = ({ said_yes }: ReportedHome): string =>
  said_yes ? t.rollCall.saidYes : t.rollCall.reported

/** Whoever was not in goes to the end of today's list, and back into place tomorrow, unless they are at high risk. */
export function groupOf(target: CanvassTargetView): 'urgent' | 'toVisit' | 'again' | 'refused' | 'done' {
  if (target.result === 'not_home' && target.is_high_risk) return 'urgent'
  if (target.result === 'refused') return 'refused'
  if (isDone(target)) return 'done'
  return target.answers.some(({ day }) => day === localDay()) ? 'again' : 'toVisit'
}

function addedTarget(canvass: CanvassView, { body }: Entry): CanvassTargetView | undefined {
  const { target_id, building, name, use, location = '' } = body as AddCanvassPremises
  const address = canvass.buildings.find(({ code }) => code === building)?.name
  const premises = { premises_id: target_id, name, use, location }
  return (
    address && {
      target_id,
      building,
      address,
      premises,
      person: null,
      is_unlisted: true,
      result: null,
      failed: [],
      answers: [],
    }
  )
}

function answeredTarget(target: CanvassTargetView, { body, keptAt }: Entry): CanvassTargetView {
  const { answer_id, result, failed = [], note = '', corrects = false, needs_supplies = false } = body as AnswerCanvass
  if (target.answers.some(each => each.answer_id === answer_id)) return target
  const answer = {
    answer_id,
    result,
    failed,
    note,
    corrects,
    needs_supplies,
    day: toLocalDay(toServerTime(keptAt)),
    author: '',
    case_id: null,
  }
  return { ...target, result, failed, needs_supplies, answers: [...target.answers, answer] }
}

/** Apply the outbox, given newest first. What has arrived counts too: the network may have gone again at once. */
export function withOutbox(canvass: CanvassView, outbox: Entry[]): CanvassView {
  const byId = new Map(canvass.targets.map(each => [each.target_id, each]))
  const own = outbox.filter(({ path, state }) => path.includes(canvass.canvass_id) && state !== 'refused')
  for (const entry of own.reverse()) {
    const known = byId.get(String(entry.body.target_id))
    const target = entry.body.answer_id ? known && answeredTarget(known, entry) : (known ?? addedTarget(canvass, entry))
    if (target) byId.set(target.target_id, target)
  }
  const targets = [...byId.values()]
  const remaining = targets.filter(each => !isDone(each)).length
  return {
    ...canvass,
    targets,
    total: targets.length,
    remaining,
    refused: targets.filter(each => each.result === 'refused').length,
    is_overdue: remaining > 0 && (canvass.due_at ? isPast(canvass.due_at) : canvass.due_on < localDay()),
  }
}

export function useRunningCanvasses() {
  const query = useQuery(() => '/round/canvasses', { stored: redactCanvasses })
  watch(
    () => waiting.value.some(({ kind }) => kind === 'canvass'),
    hasUnsent => hasUnsent || void query.refresh(),
  )
  return {
    query,
    canvasses: computed(() => query.data.value?.items.map(each => withOutbox(each, entries.value)) ?? []),
  }
}
