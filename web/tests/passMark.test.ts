import { expect, test } from 'vitest'
import { createSSRApp } from 'vue'
import { renderToString } from 'vue/server-renderer'
import Ballot from '../src/phone/decide/Ballot.vue'

const share = (part: string, op: string, above: number, below: number) => ({ left: [below, part], op, right: [above] })

test.each([
  ['question', 'households', [share('y', '>', 1, 2)], '同意的须超过参加投票户数的半数，才算通过。'],
  ['run_off', 'adults', [share('y', '>=', 1, 3)], '得票须达到参加投票人数的三分之一，才能当选。'],
  [
    'question',
    'owners',
    [share('Y_area', '>=', 3, 4), share('Y_heads', '>=', 3, 4)],
    '同意的须达到参加投票面积的四分之三，并达到参加投票人数的四分之三，才算通过。',
  ],
])('the ballot of a %s among %s says what support is needed', async (subject, roll_kind, passes_if, sentence) => {
  const vote = { options: [], candidates: [], roll_kind, rule_data: { subject, valid_if: [], passes_if } }
  expect(await renderToString(createSSRApp(Ballot, { vote, entitlement: {} }))).toContain(sentence)
})
