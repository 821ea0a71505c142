import { beforeEach, expect, test } from 'vitest'
import type { PlaceView } from '../src/api/types'
import CasePlace from '../src/case/handling/CasePlace.vue'
import { communities, readNames, streetPlaces } from '../src/district/names'
import { placeLabel } from '../src/district/placeLabel'
import { toPlaceItems } from '../src/pickers/placeItems'
import { places } from '../src/session/session'
import { openAs } from './pages'
import { caseView } from './panes'
import { answerWith, json } from './server'
import { waitFor, waitUntil } from './waiting'

const place = (tier: string, code: string, parent: string, name: string) =>
  ({ tier, code, parent, name_zh: name, name_en: name, valid_from: '2012-01-01', valid_to: null }) as PlaceView

beforeEach(async () => {
  answerWith({}, () => json({ items: [] }))
  await readNames()
  streetPlaces.value = [place('street', 's1', 'd', '青石镇'), place('street', 's2', 'd', '杏坪镇')]
  communities.value = [
    { ...place('community', 'v1', 's1', '柳树湾村'), qualifier: '青石镇' },
    place('community', 'v2', 's2', '柳树湾村'),
  ]
  places.value = [place('grid', 'g1', 'v1', '第一网格'), place('grid', 'g2', 'v2', '第一网格')]
})

test.each([
  ['g1', '青石镇 › 柳树湾村'],
  ['s2', '杏坪镇'],
  ['d', '全区'],
  ['unknown', '地点不明'],
])('the place %s is called %s', (code, label) => expect(placeLabel(code)).toBe(label))

test('the picker begins with the found place, its namesake, its town, the district and no place', () =>
  expect(
    toPlaceItems({ found: 'g1' })
      .slice(0, 5)
      .map(({ name }) => name),
  ).toEqual(['青石镇 › 柳树湾村', '杏坪镇 › 柳树湾村', '青石镇', '全区', '地点不明']))

test('a lead is offered only what lies in the place that it was given', () =>
  expect(toPlaceItems({ within: 's1' }).map(({ key }) => key)).toEqual(['s1', 'v1']))

test('a key opens the picker, and the change can be undone', async () => {
  const view = caseView({ grid: 's1', community: 's1', state: 'in_progress' })
  const { page, button, posted } = openAs('department', CasePlace, { view })
  page.querySelector('dialog')!.showModal = () => {}
  document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'g', bubbles: true }))
  ;(await waitUntil(() => page.querySelectorAll<HTMLElement>('[role=option]')[1])).click()
  await waitFor(() => expect(posted()[0]).toMatchObject(['/cases/c/place', { grid: 'v1' }]))
  await button('撤销更改')
})
