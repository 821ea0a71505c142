import { expect, test } from 'vitest'
import type { OrderView, TimelineEntry } from '../src/api/types'
import { describeRedirect } from '../src/case/handling/redirect'
import { t } from '../src/case/handling/words'
import { buildTimeline } from '../src/case/timeline'
import { SENTENCES } from '../src/words/stored'

const NAMES = { department: (code: string) => `${code}局`, place: String, category: String }
const AT = '2026-03-02T01:00:00Z'
const order = (id: string, state: string, ...details: Record<string, string>[]) =>
  ({
    order_id: id,
    department: 'CGJ',
    state,
    history: details.map(detail => ({ at: AT, step: 'redirect', department: 'CGJ', detail })),
  }) as OrderView

test('a department that returned an order reads who has it, and not the words with which it came', () => {
  const returned = order('o1', 'returned', { text: '请办理' }, { to: 'GDS' })
  expect(describeRedirect(returned, [], NAMES)).toEqual({ title: t.wentTo('GDS局') })
  expect(describeRedirect(order('o1', 'returned', { text: '请办理' }), [], NAMES)).toBeNull()
})

test('an order that comes back has the reason on both orders, and once in the story', () => {
  const orders = [order('o1', 'returned', { to: 'CGJ', next: 'o2' }), order('o2', 'offered', { text: '属市政路灯' })]
  expect(orders.map(each => describeRedirect(each, orders, NAMES))).toEqual([
    { title: t.cameBack, reason: '属市政路灯', next: 'o2' },
    { title: t.centreSays, reason: '属市政路灯' },
  ])
  const detail: Record<string, string> = { order_id: 'o2', department: 'CGJ' }
  const offered = { at: AT, step: 'work_order.offered', detail } as TimelineEntry
  expect(buildTimeline([offered], orders, NAMES).map(line => line.quotes[0]?.text)).toEqual(['属市政路灯'])
})

test('the recall after a corrected category is told in one language from the start', () => {
  const recalled = { ...order('o1', 'recalled'), ending: { at: AT, text: SENTENCES[0] } } as OrderView
  expect(buildTimeline([], [recalled], NAMES)[0]!.quotes[0]!.text).toBe('区指导中心已更正类别或承办部门。')
})
