import { afterEach, expect, test, vi } from 'vitest'
import voteView from '../../tests/support/answers/governance.vote_view.json'
import { RULES } from '../src/decisions/recount/rules'
import Vote from '../src/desk/decisions/Vote.vue'
import NewVote from '../src/desk/decisions/vote/NewVote.vue'
import { acceptsMandates } from '../src/elections/mandates/mandates'
import { openAs } from './pages'

afterEach(() => vi.dynamicImportSettled())

const PLAIN = 'CN-OWNERS.major'
const WITH_PROXIES = `${PLAIN}.proxies`
const aRule = (code: string, notice_days: number) => ({ rule: { ...voteView.rule_data, code, notice_days } })

test('物业管理条例 12: only a ticked box chooses the rule with proxies', async () => {
  const answers = {
    '/topics/subjects': { items: [{ code: 'rebuilding', of_owners: true, major: true }] },
    // The days only show which rule the form has chosen.
    '/decision-rules': { items: [aRule(PLAIN, 15), aRule(WITH_PROXIES, 16)] },
    '/rolls/preview?places=c02': { owners: 12 },
  }
  const { page, says } = openAs(
    'committee',
    NewVote,
    { matter: { title: '电梯', subject: 'rebuilding', places: [] } },
    answers,
  )
  await says('业主可以委托他人投票')
  await says('至少15天')
  const box = page.querySelector<HTMLInputElement>('[type=checkbox]')!
  box.checked = true
  box.dispatchEvent(new Event('change'))
  await says('至少16天')
})

test('物业管理条例 12: the page of such a vote announces proxies and records their mandates', async () => {
  const changes = { state: 'noticed', subject: 'question', roll_kind: 'owners', outcome: null, void_reason: null }
  const vote = { ...voteView, ...changes, rule: WITH_PROXIES, rule_data: { ...voteView.rule_data, proxies: 3 } }
  const answers = {
    '/votes/v': vote,
    '/votes/v/actions': { actions: [] },
    [`/votes/${vote.vote_id}/mandates`]: { items: [{ giver: '赵德明', holder: '钱小军' }] },
  }
  const { says } = openAs('committee', Vote, { voteId: 'v' }, answers)
  for (const text of ['每人最多接受3份', '赵德明委托钱小军', '委托人（业主）']) await says(text)
})

test.each([
  [PLAIN, false],
  [WITH_PROXIES, true],
])('the window is offered mandates under %s: %s', (rule, isOffered) => {
  expect(acceptsMandates({ subject: 'question', state: 'noticed', roll_kind: 'owners', rule })).toBe(isOffered)
})

test('the recount in the browser knows the rule with proxies, and leaves the first version as it was', () => {
  expect(RULES.get(PLAIN)!.proxies).toBe(0)
  expect(RULES.get(WITH_PROXIES)).toEqual({ ...RULES.get(PLAIN), code: WITH_PROXIES, proxies: 3 })
})
