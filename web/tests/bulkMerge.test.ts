import { expect, test, vi } from 'vitest'
import type { Decisions } from '../src/desk/triage/decisions'
import { useMerge } from '../src/desk/triage/merge'
import type { Queue } from '../src/desk/triage/queue'

test.each([
  [['pipe', 'pipe'], undefined],
  [['lamp'], undefined],
  [['pipe', 'lamp'], ['1']],
])('merging %s into a burst pipe asks about %s', (categories, outliers) => {
  const targets = categories.map((category, id) => ({ case_id: `${id}`, suggestions: [{ category }] }))
  const decide = vi.fn()
  const merge = useMerge({ reports: [] } as unknown as Queue, { targets, decide } as unknown as Decisions)
  merge.into({ case_id: 'main', number: '1', category: 'pipe' })
  expect(merge.unconfirmed?.outliers.map(report => report.case_id)).toEqual(outliers)
  expect(decide).toHaveBeenCalledTimes(outliers ? 0 : 1)
})
