import { expect, test } from 'vitest'
import {
  enqueueDecisions,
  hasEndedSince,
  sendDueDecisions,
  undo,
  pendingDecisions,
} from '../src/case/centre/triageDecisions'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

test.each([
  ['merge', true],
  ['refusal', true],
  ['classification', false],
] as const)('after a %s, an older list no longer offers the report as a main case: %s', async (step, hasEnded) => {
  fakeServer(() => json({ version: 2 }))
  const readAt = Date.now() - 1000
  const decision = { caseId: step, number: '1', version: 1, step, body: {} as never }
  enqueueDecisions([decision])
  expect(hasEndedSince(step, readAt)).toBe(hasEnded)
  undo()
  expect(hasEndedSince(step, readAt)).toBe(false)

  enqueueDecisions([decision])
  sendDueDecisions(true)
  await waitFor(() => expect(pendingDecisions.size).toBe(0))
  expect(hasEndedSince(step, readAt)).toBe(hasEnded)
  expect(hasEndedSince(step, Date.now())).toBe(false)
})
