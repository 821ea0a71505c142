import type { Setup } from '../../api/types'
import { formatDateTime } from '../../time/format'
import { isLocal } from '../accounts/staff'
import { t } from './words'

export const STEPS = [
  'district',
  'places',
  'residents',
  'departments',
  'staff',
  'outlines',
  'calendar',
  'messages',
  'backup',
] as const
export type Step = (typeof STEPS)[number]
export type Tickable = Setup['ticked'][number]

/** What the checklist knows. `district` is the district's name, empty until it has one. */
export interface Facts {
  setup: Setup
  district: string
  backedUpAt: string | null
}

/** How far a step is. `shown` is true if the figures show it to be done, without a tick. */
export interface Progress {
  step: Step
  shown: boolean
  isDone: boolean
  summary: string
  /** The step that has to be done first. */
  after: Step | null
}

const NEED_PLACES: readonly Step[] = ['residents', 'staff', 'outlines']

export const isTickable = (step: Step): step is Tickable => step in t.ticks

function figuresOf(step: Step, { setup, district, backedUpAt }: Facts): [shown: boolean, summary: string] {
  const { communities, grids, residents, households, staff, invited, outlined_grids: outlined, channels } = setup
  switch (step) {
    case 'district':
      return [!!district, district]
    case 'places':
      return [grids > 0, communities ? t.places(communities, grids) : '']
    case 'residents':
      return [residents > 0, residents ? t.residents(households, residents) : '']
    case 'staff':
      return [setup.ready, staff > 1 ? t.staff(staff, invited) : '']
    case 'outlines':
      return [grids > 0 && outlined === grids, outlined ? t.outlined(outlined, grids) : '']
    case 'messages':
      return [channels.includes('sms') || channels.includes('webhook'), t.list(channels.map(each => t.channels[each]))]
    case 'backup':
      return [!!backedUpAt, backedUpAt ? t.backedUp(formatDateTime(backedUpAt)) : '']
    default:
      return [false, '']
  }
}

function firstNeeded(step: Step, { district, setup }: Facts): Step | null {
  if (step !== 'places' && !NEED_PLACES.includes(step)) return null
  if (!district) return 'district'
  return step !== 'places' && !setup.grids ? 'places' : null
}

/** Return the progress of every step, in their order. */
export const progressOf = (facts: Facts): Progress[] =>
  STEPS.map(step => {
    const [shown, summary] = figuresOf(step, facts)
    const isTicked = isTickable(step) && facts.setup.ticked.includes(step)
    return { step, shown, isDone: shown || isTicked, summary, after: firstNeeded(step, facts) }
  })

/** Return the next step that is not done, beginning after `step`. */
export function nextAfter(step: Step | null, progress: Progress[]): Step | null {
  const at = step ? STEPS.indexOf(step) + 1 : 0
  return (
    [...progress.slice(at), ...progress.slice(0, at)].find(each => !each.isDone && each.step !== step)?.step ?? null
  )
}

/** Return the overview's heading and advice, and a warning while people wait with slips that they cannot open. */
export function overviewOf({ ready, invited, site = '' }: Setup, hasCases: boolean) {
  const [title, advice] = !ready ? [t.welcome, t.welcomeHow] : hasCases ? [t.live, t.liveHow] : [t.ready, t.readyHow]
  return { title, advice, warning: invited && isLocal(site) ? t.localSlips(site) : '' }
}
