import { expect, test } from 'vitest'
import WatchCard from '../src/care/WatchCard.vue'
import { entries } from '../src/outbox/outbox'
import type { Entry } from '../src/storage/store'
import { mount } from './pages'

const HOUR_MS = 3_600_000

test.each([
  ['open', 'w1', 0, true],
  ['open', 'w1', 13, false],
  ['open', 'w2', 0, false],
  ['missed', 'w1', 0, false],
])(
  'the card of a watch acknowledges its own recent sign: %s, sign for %s, %i hours ago',
  (state, of, hours, isSaid) => {
    entries.value = [{ path: `/watches/${of}/signs`, state: 'arrived', keptAt: Date.now() - hours * HOUR_MS } as Entry]
    const address = { zh: '5单元401', en: 'Flat 401' }
    const agreement = { commitment_id: 'w1', state, address, about: '窗帘', expected_at: '2026-03-02T10:00:00Z' }
    const page = document.createElement('div')
    mount(page, WatchCard, { agreement })
    expect(page.textContent.includes('已经收到')).toBe(isSaid)
  },
)
