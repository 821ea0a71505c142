import { expect, test, vi } from 'vitest'
import { h, nextTick, reactive } from 'vue'
import UpdateFields from '../src/care/updates/UpdateFields.vue'
import { checkValues, toValues } from '../src/care/updates/updates'
import Residents from '../src/phone/residents/Residents.vue'
import { typeInto } from './controls'
import { mount } from './pages'
import { fakeServer, json } from './server'

vi.mock('../src/phone/Frame.vue', () => ({
  default: (_: unknown, { slots }: { slots: { default: () => unknown } }) => slots.default(),
}))

test('a number with a digit missing is refused before the form closes', () => {
  const check = (phone: string) => () => checkValues(toValues({ kind: 'move_in', phone }))
  for (const phone of ['', '+86 199 0000 0077', '(0353)2021234']) expect(check(phone)).not.toThrow()
  expect(check('1990000007')).toThrow(/11/)
})

test('a worker browses her buildings, and finds a newcomer who awaits confirmation', async () => {
  const details = { kind: 'move_in', name: '马强', household: 'h1', on: '2024-05-01' }
  const items: Record<string, object[]> = {
    '/round/homes': [
      { code: 'h1', building: 'b1', name_zh: '11号楼2单元102', name_en: 'Building 11, doorway 2, flat 102' },
    ],
    '/register-updates': [{ update_id: 'u', state: 'waiting', details, due_at: '2024-05-03T00:00:00Z' }],
  }
  fakeServer(({ path }) => json({ items: items[path.split('?')[0]!] ?? [], next_cursor: null }))
  const page = document.createElement('div')
  mount(page, Residents)
  await vi.waitFor(() => expect(page.querySelector('summary')?.textContent).toMatch(/^(11号楼|Building 11)$/))
  const input = page.querySelector('input')!
  await typeInto(input, '马强')
  await vi.waitFor(() => expect(page.querySelector('summary')).toBeNull())
  await vi.waitFor(() => expect(page.querySelector('a[href="/residents/h1"]')?.textContent).toContain('马强'))
})

test('the day of a death has no default, unlike that of other updates', async () => {
  fakeServer(() => json({ items: [] }))
  const values = reactive(toValues())
  const page = document.createElement('div')
  mount(page, { render: () => h(UpdateFields, { modelValue: values, household: 'h1' }) })
  async function dayAfterChoosing(kind: string) {
    page.querySelector(`input[value=${kind}]`)!.dispatchEvent(new Event('change'))
    await nextTick()
    return values.on
  }
  expect(await dayAfterChoosing('death')).toBe('')
  expect(await dayAfterChoosing('phone')).toBe(toValues().on)
  values.on = '2024-05-01'
  expect(await dayAfterChoosing('death')).toBe('2024-05-01')
})
