import { afterEach, expect, test, vi } from 'vitest'
import DepartedPersons from '../src/decisions/departures/DepartedPersons.vue'
import { t } from '../src/decisions/departures/words'
import RepresentativeList from '../src/desk/decisions/assembly/RepresentativeList.vue'
import Committees from '../src/desk/organisation/Committees.vue'
import { openAs } from './pages'

afterEach(() => vi.dynamicImportSettled())

test('the register marks the member who has died, and no other', async () => {
  const members = ['a', 'b'].map(person_id => ({ person_id, seat: 'representative' }))
  const register = { members, former: [], departures: { b: 'died' } }
  const { page, says } = openAs(
    'committee',
    RepresentativeList,
    {},
    { '/representatives': register, '/people/names': { items: [] } },
  )
  await says(t.representatives)
  const marked = [...page.querySelectorAll('.attendees li')].map(row => row.textContent.includes(t.departures.died))
  expect(marked).toEqual([false, true])
})

test('a clerk confirms all waiting removals of representatives at once', async () => {
  const members = ['a', 'b', 'c'].map(person_id => ({ person_id, ...(person_id !== 'c' && { leaving_by: 'other' }) }))
  const { press, posts, says } = openAs(
    'clerk',
    Committees,
    {},
    {
      '/committee-terms': { items: [] },
      '/organisation': { items: [] },
      '/representatives': { members, former: [] },
      '/representatives/removals/decision': { members: [], former: [] },
      '/people/names': {
        items: [
          { person_id: 'a', name: '王芳' },
          { person_id: 'b', name: '李强' },
        ],
      },
    },
  )
  await says('确认移出王芳、李强')
  await press('确认移出王芳、李强')
  await posts(
    ['/people/names', { person_ids: ['a', 'b'] }],
    ['/representatives/removals/decision', { person_ids: ['a', 'b'], confirmed: true }],
  )
})

test('the district confirms a new list of supervisors', async () => {
  const list = { community: 'c02', names: ['王芳'], assembly_id: 'a', chosen_on: '2026-03-02', may_confirm: true }
  const { press, posts, says } = openAs(
    'inspector',
    Committees,
    {},
    {
      '/committee-terms': { items: [], waiting_supervisors: [list] },
      '/organisation': { items: [] },
      '/committee-terms/supervisors/decision': {},
    },
  )
  await says('王芳')
  await press('属实，更换名单')
  await posts(['/committee-terms/supervisors/decision', { community: 'c02', confirmed: true }])
})

test('the organisers read who has died and what to do about it', async () => {
  const { says } = openAs('committee', DepartedPersons, {
    persons: [{ name: '赵小军', named_as: 'holder', departure: 'died' }],
  })
  for (const text of ['赵小军', t.departures.died, t.advice.holder]) await says(text)
})

test('a supervisor who has left is named on the page of the committees', async () => {
  const departed_supervisors = [{ community: 'c02', name: '孙桂芳', departure: 'moved_away' }]
  const { says } = openAs(
    'committee',
    Committees,
    {},
    { '/committee-terms': { items: [], departed_supervisors }, '/representatives': { members: [] } },
  )
  for (const text of ['孙桂芳', t.departures.moved_away]) await says(text)
})
