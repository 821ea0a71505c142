import { expect, test } from 'vitest'
import type { CategoryView } from '../src/api/types'
import { categories } from '../src/session/session'
import ActionForm from '../src/steps/ActionForm.vue'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor, waitUntil } from './waiting'

const departments = [
  { code: 'CGJ', name_zh: '城管局' },
  { code: 'GDS', name_zh: '供电所' },
]

test.each([true, false])(
  'a correction names the lead that it replaces, and can keep it (designated: %s)',
  async designated => {
    categories.value = [{ code: '0101', parent: '01', department: 'CGJ' } as CategoryView]
    const orders = [{ department: 'GDS', state: 'signed', designated }]
    const server = fakeServer(({ path }) => json({ items: path.endsWith('/orders') ? orders : departments }))
    const given = { category: '0101', reason: '类别选错了' }
    const view = { case_id: `${designated}`, state: 'in_progress', lead: 'GDS', given }
    const page = document.createElement('div')
    mount(page, ActionForm, { step: 'correct_category', view })
    await waitFor(() => {
      expect(page.textContent).toContain('由供电所改为城管局')
      expect(page.textContent.includes('指定主办')).toBe(designated)
    })
    page.querySelector<HTMLElement>('.lead-change button')!.click()
    await waitFor(() => expect(page.textContent).toContain('主办不变'))
    page.querySelector('form')!.dispatchEvent(new Event('submit'))
    const sent = await waitUntil(() => server.received.find(each => each.method === 'POST'))
    expect(sent.body).toEqual({ ...given, lead: 'GDS' })
  },
)

test('each category is offered with the department that it goes to', async () => {
  categories.value = [{ code: '0101', parent: '01', name_zh: '暴露垃圾', department: 'CGJ' } as CategoryView]
  fakeServer(({ path }) => json({ items: path.endsWith('/orders') ? [] : departments }))
  const page = document.body.appendChild(document.createElement('div'))
  mount(page, ActionForm, { step: 'correct_category', view: { case_id: 'case' } })
  page.querySelector<HTMLElement>('.pick .button')!.click()
  await waitFor(() => expect(document.querySelector('[role=option]')?.textContent).toBe('暴露垃圾城管局'))
})
