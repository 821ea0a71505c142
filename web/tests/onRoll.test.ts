import { expect, test } from 'vitest'
import { loadBuildingRoll, searchRoll } from '../src/decisions/roll/rollSearch'
import { account } from '../src/session/session'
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
