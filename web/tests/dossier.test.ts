import { expect, test } from 'vitest'
import type { DeadlineView, OrderView } from '../src/api/types'
import { describePunctuality } from '../src/case/dossier/dossier'

const day = (number: number) => `2026-03-${number}T08:00:00Z`
const deadlines = [
  { order_id: 'a', party: 'CGJ', due_at: day(10) },
  { order_id: 'a', party: 'CGJ', due_at: day(12) },
  { order_id: 'a', party: 'ZJJ', due_at: day(25) },
  { order_id: 'b', party: 'CGJ', due_at: day(25) },
] as DeadlineView[]

test.each([
  ['completed within its extension', { completed_at: day(12) }, '在最后确定的期限内办结'],
  ['completed late', { completed_at: day(15) }, '超期3天办结'],
  ['overdue', { due_at: day(12) }, '已超期8天，尚未办结'],
  ['not due yet', { order_id: 'b', due_at: day(25) }, ''],
  ['suspended', { due_at: null }, ''],
  ['returned', { due_at: day(12), ending: {} }, ''],
])('what a dossier says of an order that is %s', (_, fields, sentence) => {
  const order = { order_id: 'a', department: 'CGJ', ...fields } as OrderView
  expect(describePunctuality(order, { deadlines, at: day(20) })).toBe(sentence)
})
