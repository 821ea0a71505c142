import { test } from 'vitest'
import { h } from 'vue'
import type { PlaceView } from '../src/api/types'
import { url } from '../src/api/routes'
import { learn } from '../src/outbox/store'
import PlaceFinder from '../src/place/PlaceFinder.vue'
import { places } from '../src/shell/session'
import { show } from './committeeDesk'

test('a building that was added after the list was stored is found', async () => {
  const grid = { code: 'g', tier: 'grid', name_zh: '第一网格' } as PlaceView
  const building = { code: 'b', tier: 'building', parent: 'g', name_zh: '东风家园1号楼' }
  places.value = [grid]
  await learn('learntAt', Date.now())
  const answers = {
    '/me': { account: { roles: ['resident'] } },
    '/reference/categories': { items: [] },
    [url('/reference/places', { tier: 'grid', ended: true })]: { items: [grid] },
    [url('/reference/places', { tier: 'building', ended: true })]: { items: [building] },
  }
  const { page, says } = show({ render: () => h(PlaceFinder, { among: places.value }) }, {}, answers)
  const search = page.querySelector('input')!
  search.value = '东风'
  search.dispatchEvent(new Event('input'))
  await says('东风家园1号楼')
})
