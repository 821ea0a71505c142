import { url } from '../../../api/routes'
import type { CasePage, Round, RunningCanvasses } from '../../../api/types'
import { redactCanvasses } from '../../canvass/offlineCopy'
import { redactPrivateMatters, redactRound } from '../../offlineCopy'

/** The lists that make up a grid worker's day. The page and the prefetch share them, so that the copies match. */
export const DAY_LISTS = {
  dangers: url('/cases', { live_danger: true, order: 'due', limit: 20 }),
  checks: url('/desks/checks', { order: 'due', limit: 100 }),
  handedOver: url('/cases', { handed_over: true, limit: 20 }),
  reports: url('/cases', { mine: true, limit: 20 }),
  round: '/round',
  canvasses: '/round/canvasses',
  watches: '/watches',
  volunteers: '/volunteers',
} as const

/** Return a list of the day without the private details that a phone must not store. Two lists are stored whole. */
export function redactDayList(name: keyof typeof DAY_LISTS, answer: unknown): unknown {
  if (name === 'watches' || name === 'volunteers') return answer
  if (name === 'canvasses') return redactCanvasses(answer as RunningCanvasses)
  return name === 'round' ? redactRound(answer as Round) : redactPrivateMatters(answer as CasePage)
}
