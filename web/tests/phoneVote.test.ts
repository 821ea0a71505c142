/** A vote on a resident's phone. */
import { afterEach, expect, test, vi } from 'vitest'
import type { SetupContext } from 'vue'
import voteView from '../../tests/support/answers/governance.vote_view.json'
import { refreshAll } from '../src/api/query'
import Vote from '../src/phone/decide/Vote.vue'
import { navigate } from '../src/router/router'
import { loadBallots } from '../src/phone/decide/ballots'
import { openAs } from './pages'
import { refusal } from './server'

vi.mock('../src/phone/Frame.vue', () => ({ default: (_: object, { slots }: SetupContext) => slots.default!() }))
afterEach(() => vi.dynamicImportSettled())

let votes = 0

/** Open a vote of which this phone has stored nothing. */
function showVote(changes: object, items: object[] = [{ entitlement_id: 'e' }]) {
  const vote_id = `v${++votes}`
  const path = `/votes/${vote_id}`
  navigate(path)
  const answers: Record<string, object> = {
    [path]: { ...voteView, vote_id, state: 'open', totals: null, outcome: null, ...changes },
    [`${path}/entitlements`]: { items, box: 'polls_open_at' in changes ? 1 : null },
    [`${path}/ballots`]: { standing: 'counted' },
    [`${path}/boxes`]: { items: [{ number: 1, name: '社区活动室', kind: 'polling_place' }] },
  }
  const shown = openAs('resident', Vote, {}, answers)
  async function cast(option: string, answer: object) {
    answers[`${path}/ballots`] = answer
    await shown.tick(option)
    await shown.press('下一步')
    await shown.press('投出')
  }
  return { ...shown, cast, vote_id, vote: answers[path]! }
}

test.each([
  [[{ entitlement_id: 'e' }], '您已列入名册'],
  [[], '名册里没有您'],
])('residents see whether they are on a published roll (%#)', async (items, said) => {
  await showVote({ state: 'roll_published' }, items).says(said)
})

test.each(['rule_bound', 'open'])('residents see what a question may be about (%s)', async state => {
  await showVote({ state, doubted_subjects: ['public_space'] }).says('此事项可能涉及')
})

test('a co-owner contradicts the ballot that the other has cast', async () => {
  const entitlement = { entitlement_id: 'e', participated: true, co_owner: 'voted' }
  const { press, cast, says } = showVote({}, [entitlement])
  await press('我的意见不同')
  entitlement.co_owner = 'disagrees'
  await cast('不同意', { standing: 'quarantined' })
  await says('和先投的选择不同')
})

test('an owner who was contradicted chooses again until both agree', async () => {
  const entitlement = { entitlement_id: 'e' }
  const { press, cast, says } = showVote({}, [entitlement])
  await cast('同意', { standing: 'counted' })
  await says('已经投出')
  Object.assign(entitlement, { participated: true, co_owner: 'disagrees' })
  refreshAll()
  await press('商量好了，重新选')
  await cast('弃权', refusal(409, 'participated'))
  await says('和对方选的还是不一样')
  await press('重新选')
  Object.assign(entitlement, { co_owner: null })
  await cast('不同意', { standing: 'agreed' })
  await says('已经意见一致')
})

const mandateOf = (name: string, flat: string) => ({
  entitlement_id: flat,
  by_mandate: true,
  area_hundredths_m2: 8506,
  owner: { names: [name], addresses: [{ zh: `1号楼${flat}`, en: flat }] } as object | null,
})
const twoMandates = () => [mandateOf('何卫东', '501'), mandateOf('林美玲', '502')]

test('a proxy chooses a ballot, which names its owner up to the receipt', async () => {
  const { page, tick, press, says, find, posts, vote_id } = showVote({ mode: 'open' }, twoMandates())
  await says('代何卫东投的票1号楼501 · 85.06 m²')
  await tick('同意')
  await press('先投另一张票')
  await find('form', '代林美玲投的票1号楼502')
  expect(page.querySelector(':checked')).toBeNull()
  await tick('不同意')
  await press('下一步')
  expect((await find('section', '您选的是')).textContent).toContain('代林美玲投的票1号楼502')
  await press('投出')
  await posts([`/votes/${vote_id}/ballots`, { entitlement_id: '502', choice: ['no'] }])
  await find('[data-state]', '代林美玲投的票1号楼502')
  expect(page.textContent).not.toContain('何卫东')
})

test('a secret ballot’s owner is never stored, nor shown beside its receipt’s code', async () => {
  const items = twoMandates()
  const { page, cast, find, vote_id } = showVote({ mode: 'secret' }, items)
  await cast('同意', { standing: 'counted' })
  await find('[data-state=counted]', '何卫东')
  const stored = await loadBallots(vote_id)
  expect(JSON.stringify(stored)).not.toMatch(/何卫东|1号楼|yes/)
  expect(page.textContent).not.toContain(stored[0]!.receipt)
  for (const each of items) each.owner = null
  refreshAll()
  await find('code', stored[0]!.receipt)
})

test('a proxy gets no ballot until the register has said whose it is', async () => {
  const mandate = mandateOf('何卫东', '501')
  const items = [{ ...mandate, owner: null as object | null }]
  const { page, says } = showVote({}, items)
  await says('暂时查不到这张票是谁的')
  expect(page.querySelector('[name=choice]')).toBeNull()
  items[0] = mandate
  refreshAll()
  await says('代何卫东投的票')
})

test('an owner sees what her proxy cast for one flat while the other is unused, and contradicts it', async () => {
  const own = (flat: string) => ({ entitlement_id: flat, owner: { names: [], addresses: [{ zh: flat }] } })
  const used = { ...own('502'), participated: true, co_owner: 'voted', proxy_choice: ['no'] }
  const { find, press, cast, posts, vote_id } = showVote({ mode: 'open' }, [own('501'), used])
  await find('.card', '您自己的票502受托人替您投的是：不同意')
  await press('我的意见不同')
  await cast('同意', { standing: 'quarantined' })
  await posts([`/votes/${vote_id}/ballots`, { entitlement_id: '502', choice: ['yes'] }])
})

test('an owner still sees what her proxy cast when voting has ended', async () => {
  const used = { entitlement_id: 'e', participated: true, co_owner: 'voted', proxy_choice: ['no'] }
  const { says, findButton } = showVote({ mode: 'open', state: 'closed' }, [used])
  await says('受托人替您投的是：不同意')
  expect(findButton('我的意见不同')).toBeUndefined()
})

const election = {
  subject: 'election',
  options: ['a', 'b'],
  posts: [{ post: 'director', seats: 1 }],
  candidates: [
    { code: 'a', name: '王芳', post: 'director' },
    { code: 'b', name: '李强', post: 'director' },
  ],
  polls_open_at: '2037-02-03T08:00:00+08:00',
}

test('a voter who marks too many names is stopped, and needs no polling place after voting', async () => {
  const { page, tick, press, cast, says } = showVote({ ...election, online_until: '2037-02-02T20:00:00+08:00' })
  await says('您的投票地点：社区活动室')
  for (const name of ['王芳', '李强']) await tick(name)
  await press('下一步')
  await says('最多选1人')
  await cast('李强', { standing: 'counted' })
  await says('已经投出')
  expect(page.textContent).not.toContain('您的投票地点')
})

test('a voter reads the minimum on her ballot, and what to do once it is destroyed', async () => {
  const announced = {
    online_until: '2037-01-31T20:00:00+08:00',
    min_online_ballots: 10,
    rule_data: { ...voteView.rule_data, proxies: 3 },
  }
  const { page, cast, says, vote } = showVote({ ...election, ...announced })
  await says('李强')
  expect(page.querySelector('form')!.textContent).toContain('网上选票不足10张的')
  await cast('李强', { standing: 'counted' })
  await says('已经投出')
  Object.assign(vote, { online_until: '2020-01-31T20:00:00+08:00', destroyed_ballots: 3 })
  refreshAll()
  for (const text of ['这张网上选票已销毁', '您的投票地点：社区活动室', '办理委托，或登记流动票箱']) await says(text)
})

test('whoever comes after online voting is sent to the polling place', async () => {
  const { page, says } = showVote({ ...election, online_until: '2020-02-02T20:00:00+08:00' })
  await says('网上投票已经结束')
  expect(page.querySelector('[name=choice]')).toBeNull()
})
