import { expect, test } from 'vitest'
import { createSSRApp } from 'vue'
import { renderToString } from 'vue/server-renderer'
import VoteResult from '../src/decisions/result/VoteResult.vue'

test.each([
  [true, null, true],
  [false, null, false],
  [true, '选票印错', false],
])('only a count that has effect has bars (quorum %s, void %s)', async (valid, void_reason, hasBars) => {
  const vote = { candidates: [{ code: 'c01', name: '高小红' }], void_reason }
  const count = { totals: { ballots: 3, options: { c01: 3 } }, outcome: { valid, inequalities: [] } }
  const html = await renderToString(createSSRApp(VoteResult, { vote, count }))
  expect(html).toContain('高小红')
  expect(html.includes('<progress')).toBe(hasBars)
})
