import { expect, test } from 'vitest'
import type { VoteView } from '../src/api/types'
import { loadBuildingRoll, searchRoll } from '../src/decisions/roll/rollSearch'
import EnvelopeSearch from '../src/desk/decisions/papers/EnvelopeSearch.vue'
import { loadEnvelopes } from '../src/desk/decisions/papers/envelopes'
import { account } from '../src/session/session'
import { openAs } from './pages'
import { fakeServer, json } from './server'

type Vote = Parameters<typeof loadBuildingRoll>[0]
const election = { subject: 'election', election_id: 'e', community: 'c02', roll: { roll_id: 'r' } } as Vote

test('an owner is shown with the names of flats that were not looked for too', async () => {
  const addresses = [{ zh: '1号楼101' }, { zh: '2号楼101' }]
  fakeServer(() => json({ items: [{ entitlement_id: 'e', addresses, places: [], electors: [], organisations: [] }] }))
  const vote = { subject: 'question', roll: { roll_id: 'r' } } as Vote
  expect((await loadBuildingRoll(vote, 's1'))[0]!.name).toBe('1号楼101、2号楼101')
})

test('a member of the election committee reads full names, and needs no route of the staff', async () => {
  account.value = { roles: ['resident'] } as typeof account.value
  const { received } = fakeServer(() => json({ items: [] }))
  await loadBuildingRoll(election, 's1')
  await searchRoll(election, '张伟')
  expect(received.map(({ path }) => path)).toEqual(['/rolls/r/names', '/electors/search'])
})

test('the roll of an election is searched for households and added persons, not for those who are not on it', async () => {
  const items = [
    { entitlement_id: 'home', name: '张伟', home_zh: '1号楼101' },
    { entitlement_id: 'home', name: '张芳', home_zh: '1号楼101' },
    { entitlement_id: null, name: '张强', home_zh: '1号楼102' },
    { entitlement_id: 'added', name: '张敏', home_zh: '' },
  ]
  fakeServer(() => json({ items }))
  expect((await searchRoll(election, '张')).items).toEqual([
    { id: 'home', name: '1号楼101', electors: '张伟、张芳' },
    { id: 'added', name: '不在本社区居住', electors: '张敏' },
  ])
})

const question = { subject: 'question', place: 'c02', roll: { roll_id: 'r' } } as VoteView
const entry = (id: string, flat: string, name: string) => ({
  entitlement_id: id,
  addresses: [{ zh: flat }],
  places: [],
  electors: [name],
  organisations: [],
})

test('the clerk tells apart the envelopes of a father and his son', async () => {
  const answers = {
    '/people/search': { items: [{ household: 'home' }] },
    '/rolls/r/names': { items: [entry('a', '501', '何卫东'), entry('b', '501', '何小军')] },
  }
  const props = { vote: question, takeLabel: '登记信封', take: () => {} }
  const { fill, press, button } = openAs('clerk', EnvelopeSearch, props, answers)
  await fill('门牌', '何小军')
  await press('查找')
  for (const name of ['何卫东', '何小军']) await button(`登记信封 501 ${name}`)
})

test('of a whole roll, only those whose envelopes are counted are named', async () => {
  const ids = Array.from({ length: 101 }, (_, index) => String(101 - index))
  const { received } = fakeServer(({ body }) =>
    json({ items: (body as { entitlements: string[] }).entitlements.map(id => entry(id, `${id}室`, '何卫东')) }),
  )
  const envelopes = await loadEnvelopes(question, ids)
  expect(received.map(({ body }) => body)).toEqual([{ entitlements: ids.slice(0, 100) }, { entitlements: ['1'] }])
  expect(envelopes.map(({ name }) => name)).toEqual([...ids].reverse().map(id => `${id}室 何卫东`))
})
