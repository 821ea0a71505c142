import { AlarmClock, Repeat, Siren, TrendingUp, TriangleAlert } from '@lucide/vue'
import type { Component } from 'vue'
import type { Bulletin, LiveDanger, Overview, ProblemSummary, PublicIncident, Todo } from '../../api/types'
import { formatCount } from '../../district/figures'
import { isAboveLevel, nameOfPlace } from '../../district/figures/rows'
import { nameOfCode } from '../../district/names'
import { formatArea } from '../../incident/area'
import { t as news } from '../../incident/words'
import { formatDateTime, formatRelative } from '../../time/format'
import { certaintyOf, type Certainty } from '../../ui/danger/certainty'
import type { Tone } from '../../ui/tone'
import { caseTableUrl } from '../cases/address'
import { t as todoWords } from '../inbox/words'
import { formatDelay } from '../incidents/overdue'
import { isWidespread, listGrown } from '../report/changes'
import { REST } from '../report/figures'
import { countByHolder } from './holders'
import { currentCasesUrl } from './links'
import { countNow } from './overview'
import { problemTitle } from './recurring/summary'
import { t } from './words'

/** A row of 需要关注. Its title is `lead`, which stands out, followed by `text`. */
export interface Concern {
  icon: Component
  tone?: Tone
  certainty?: Certainty
  lead: string
  text: string
  facts: (string | false | null)[]
  /** Where one acts on it. */
  to: string
}

const MAX_HOLDERS = 3
const MAX_NAMED_PLACES = 2

function rescueStatus({ rescuer, signed }: LiveDanger): string {
  if (!rescuer) return t.noRescuer
  return signed ? t.handling(nameOfCode(rescuer)) : t.rescueUnsigned(nameOfCode(rescuer))
}

export const describeDanger = (danger: LiveDanger): Concern => ({
  icon: Siren,
  tone: danger.certain ? 'late' : 'wait',
  certainty: certaintyOf(danger),
  lead: danger.certain ? t.danger : t.possibleDanger,
  text: danger.kind ?? '',
  facts: [nameOfPlace(danger.community), formatRelative(Date.parse(danger.since)), rescueStatus(danger)],
  to: `/cases/${danger.case_id}`,
})

export function describeIncident(incident: PublicIncident): Concern {
  const { state, starts_at: start } = incident
  return {
    icon: TriangleAlert,
    tone: incident.estimate_passed ? 'late' : 'wait',
    lead: state === 'open' ? t.incident : news.states[state],
    text: incident.title,
    facts: [
      formatArea(incident.places, nameOfCode, MAX_NAMED_PLACES),
      (state === 'open' ? t.since : news.startsAt)(formatDateTime(start)),
      state === 'open' && t.handling(nameOfCode(incident.lead)),
      incident.estimate_passed && t.estimatePassed,
    ],
    to: `/desk/incidents#${incident.incident_id}`,
  }
}

/** Say what is overdue in an incident or its roll call. */
export const describeOverdueStep = ({ kind, title, count, due_at: due, subject_id: id }: Todo): Concern => ({
  icon: AlarmClock,
  tone: 'late',
  lead: (count && todoWords.counts[kind]?.(count)) || todoWords.kinds[kind].name,
  text: title,
  facts: [formatDelay(due!)],
  to: kind === 'incident_proposal' ? '/desk/incidents' : `/desk/incidents#${id}`,
})

/** Say how many cases are overdue and with whom, if any are. */
export function describeLate(overview: Overview): Concern[] {
  const late = countNow(overview, 'late')
  if (!late) return []
  const facts = countByHolder(overview, 'late', MAX_HOLDERS).map(each => t.counted(each.name, formatCount(each.cases)))
  const lead = t.lateCases(formatCount(late))
  return [{ icon: AlarmClock, tone: 'late', lead, text: '', facts, to: currentCasesUrl({ due: 'late' }) }]
}

/** Return the categories and communities whose reports have grown significantly. */
export function describeGrowth({ since, until, before, categories, communities }: Bulletin): Concern[] {
  if (!before.results.reported) return []
  return Object.entries({ category: categories, community: communities }).flatMap(([scope, rows]) =>
    listGrown(rows.filter(({ code }) => code !== REST && !isAboveLevel(code, scope))).map(row => ({
      icon: TrendingUp,
      lead: nameOfCode(row.code),
      text: isWidespread(row)
        ? t.householdsGrew(row.households_before, row.households)
        : t.casesGrew(row.reported_before, row.reported),
      facts: [t.growth(row.reported, row.households)],
      to: caseTableUrl({ figure: 'reported', scope, group: row.code, since, until }),
    })),
  )
}

export const describeProblem = (problem: ProblemSummary): Concern => ({
  icon: Repeat,
  lead: t.recurring,
  text: problemTitle(problem),
  facts: [t.recurrences(problem.case_ids.length, problem.recent), problem.open > 0 && t.stillOpen(problem.open)],
  to: `/cockpit/recurring#${problem.problem_id}`,
})
