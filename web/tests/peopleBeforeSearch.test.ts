import { expect, test, vi } from 'vitest'
import { url } from '../src/api/routes'
import People from '../src/desk/people/People.vue'
import { t } from '../src/desk/people/words'
import { places } from '../src/session/session'
import { show } from './committeeDesk'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: unknown, { slots }: { slots: { default(): unknown } }) => slots.default(),
}))
vi.mock('../src/desk/lists/CommunityCounts.vue', () => ({ __esModule: true, default: () => null }))

const grid = { code: 'g', tier: 'grid', parent: 'c02', name_zh: '第一网格' }
const building = { code: 'b', tier: 'building', parent: 'g', name_zh: '东风家园1号楼' }

test('a community without buildings is not reported as a failed search', async () => {
  places.value = []
  const { page, says } = show(People, {}, {})
  await says(t.noBuildings)
  expect(page.textContent).not.toContain(t.nobody)
})

test('buildings that were imported since the places were stored are listed', async () => {
  places.value = []
  const answers = {
    '/me': { account: { roles: ['committee'], community: 'c02' } },
    '/reference/categories': { items: [] },
    [url('/reference/places', { tier: 'grid', ended: true })]: { items: [grid] },
    [url('/reference/places', { tier: 'building', ended: true })]: { items: [building] },
    [url('/homes', { place: 'c02' })]: { items: [building] },
  }
  await show(People, {}, answers).says(building.name_zh)
})
