import { expect, test, vi } from 'vitest'
import WatchCard from '../src/care/WatchCard.vue'
import { inOneLanguage } from '../src/district/title'
import { consumePrefill } from '../src/place/prefill'
import { SENTENCES } from '../src/words/stored'
import { mount } from './pages'

vi.mock('../src/session/session', async original => ({
  ...(await original<object>()),
  hasRole: (role: string) => role === 'grid_worker',
}))

const address = { zh: '5单元401', en: 'Flat 401' }
const agreement = { commitment_id: 'w1', address, grid: 'g1', about: '窗帘', expected_at: '2026-03-02T10:00:00Z' }
function showCard(state: string, caseId?: string) {
  const page = document.createElement('div')
  mount(page, WatchCard, { agreement: { ...agreement, state }, caseId })
  return page
}

test.each([
  ['open', '已有人报平安'],
  ['ended', '守望已结束'],
])('beside its case, a watch that is %s keeps the address and whom to ring', (state, news) => {
  const { textContent } = showCard(state, 'c1')
  expect(textContent).toMatch(new RegExp(`5单元401.*${news}.*亲属的电话`, 's'))
  expect(textContent).not.toContain('一切都好')
})

test.each(['没人应', '病了或受伤'])('an alarm leads from "%s" to a danger report with the address', label => {
  const buttons = [...showCard('missed').querySelectorAll('button')]
  buttons.find(each => each.textContent.includes(label))!.click()
  expect(consumePrefill()).toMatchObject({ danger: true, address: '5单元401', grid: 'g1' })
})

test('the title of an alarm is in one language before the list of sentences has loaded', () => {
  expect(inOneLanguage(SENTENCES.find(each => each.startsWith('邻里守望'))!)).toMatch(/请立即上门。$/)
})
