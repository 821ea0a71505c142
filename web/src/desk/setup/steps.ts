import type { Setup } from '../../api/types'
import { formatDateTime } from '../../time/format'
import { isLocalhostLink } from '../../lib/links'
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
export type TickableStep = Setup['ticked'][number]

/** What the checklist is computed from. `district` is the district's name, empty until it has one. */
export interface SetupState {
  setup: Setup
  district: string
  backedUpAt: string | null
}

/** The state of one checklist step. */
export interface Progress {
  step: Step
  /** The data shows that the step is done. */
  isDetected: boolean
  /** Detected, or ticked off by the operator. */
  isDone: boolean
  summary: string
  /** The step that has to be done first. */
  blockedBy: Step | null
}

const STEPS_NEEDING_PLACES: readonly Step[] = ['residents', 'staff', 'outlines']

export const isTickable = (step: Step): step is TickableStep => step in t.ticks

function detectProgress(
  step: Step,
  { setup, district, backedUpAt }: SetupState,
): Pick<Progress, 'isDetected' | 'summary'> {
  const { communities, grids, residents, households, staff, invited, outlined_grids: outlined, channels } = setup
  switch (step) {
    case 'district':
      return { isDetected: !!district, summary: district }
    case 'places':
      return { isDetected: grids > 0, summary: communities ? t.places(communities, grids, setup.streets) : '' }
    case 'residents':
      return { isDetected: residents > 0, summary: residents ? t.residents(households, residents) : '' }
    case 'staff':
      return { isDetected: setup.ready, summary: staff > 1 ? t.staff(staff, invited) : '' }
    case 'outlines':
      return { isDetected: grids > 0 && outlined === grids, summary: outlined ? t.outlined(outlined, grids) : '' }
    case 'messages':
      return {
        isDetected: channels.includes('sms') || channels.includes('webhook'),
        summary: t.list(channels.map(each => t.channels[each])),
      }
    case 'backup':
      return { isDetected: !!backedUpAt, summary: backedUpAt ? t.backedUp(formatDateTime(backedUpAt)) : '' }
    default:
      return { isDetected: false, summary: '' }
  }
}

function missingPrerequisite(step: Step, { district, setup }: SetupState): Step | null {
  const needsPlaces = STEPS_NEEDING_PLACES.includes(step)
  const needsDistrict = needsPlaces || step === 'places'
  if (needsDistrict && !district) return 'district'
  return needsPlaces && !setup.grids ? 'places' : null
}

export const checklistProgress = (state: SetupState): Progress[] =>
  STEPS.map(step => {
    const { isDetected, summary } = detectProgress(step, state)
    const isTicked = isTickable(step) && state.setup.ticked.includes(step)
    return { step, isDetected, isDone: isDetected || isTicked, summary, blockedBy: missingPrerequisite(step, state) }
  })

/** Return the next step that is not done, beginning after `step`. */
export function nextOpenStep(step: Step | null, progress: Progress[]): Step | null {
  const start = step ? STEPS.indexOf(step) + 1 : 0
  const rotated = [...progress.slice(start), ...progress.slice(0, start)]
  return rotated.find(each => !each.isDone && each.step !== step)?.step ?? null
}

/** Return the overview's texts. It warns if invitations link to an address that only works on the server itself. */
export function overviewTexts({ ready, invited, site = '' }: Setup, hasCases: boolean, openSteps = 0) {
  // Nobody is handed a demo's invitations.
  const isDemo = 'demo' in document.documentElement.dataset
  const warning = invited && !isDemo && isLocalhostLink(site) ? t.localSlips(site) : ''
  if (!ready) return { title: t.welcome, advice: t.welcomeHow, warning }
  if (!hasCases) return { title: t.ready, advice: t.readyHow, warning }
  return { title: openSteps ? t.liveWithSteps(openSteps) : t.live, advice: t.liveHow, warning }
}
