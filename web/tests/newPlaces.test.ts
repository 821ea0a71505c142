import { expect, test } from 'vitest'
import { h } from 'vue'
import { url } from '../src/api/routes'
import type { PlaceView } from '../src/api/types'
import { searchRoll, loadWholeRoll } from '../src/decisions/roll/rollSearch'
import PlaceFinder from '../src/place/PlaceFinder.vue'
import { places } from '../src/session/session'
import { saveLocal } from '../src/storage/store'
import { typeInto } from './controls'
import { openAs } from './pages'

const grid = { code: 'g', tier: 'grid', parent: 'c02', name_zh: '第一网格' } as PlaceView
const building = { code: 'b', tier: 'building', parent: 'g', name_zh: '东风家园1号楼' }
const homes = { items: [{ code: 'b-h101', name_zh: '东风家园1号楼101' }] }
const entries = {
  items: [
    { entitlement_id: 'e', addresses: [{ zh: '东风家园1号楼101' }], places: [], electors: [], organisations: [] },
  ],
}

/** Show the finder of a device that stored its places just before a building was added. */
async function showWithOldPlaces(ageMs = 0) {
  places.value = [grid]
  await saveLocal('learntAt', Date.now() - ageMs)
  const answers = {
    '/me': { account: { roles: ['committee'], community: 'c02' } },
    '/reference/categories': { items: [] },
    [url('/reference/places', { tier: 'grid', ended: true })]: { items: [grid] },
    [url('/reference/places', { tier: 'building', ended: true })]: { items: [building] },
    '/homes/search': homes,
    '/rolls/r/names': entries,
  }
  return openAs('committee', { render: () => h(PlaceFinder, { among: places.value }) }, {}, answers)
}

test('a building that was added after the list was stored is found', async () => {
  const { page, says } = await showWithOldPlaces()
  const search = page.querySelector('input')!
  await typeInto(search, '东风')
  await says('东风家园1号楼')
})

test('places that were stored minutes ago are refreshed when the finder opens', async () => {
  const { says } = await showWithOldPlaces(120_000)
  await says('东风家园1号楼')
})

const vote = { place: 'c02', subject: 'election', roll: { roll_id: 'r' } } as Parameters<typeof loadWholeRoll>[0]

test('a roll names the flats of a new building', async () => {
  await showWithOldPlaces()
  expect(await loadWholeRoll(vote)).toMatchObject([{ name: '东风家园1号楼101' }])
})

test('a flat of a new building is found on a roll', async () => {
  await showWithOldPlaces()
  expect((await searchRoll(vote, '101')).items).toMatchObject([{ name: '东风家园1号楼101' }])
})
