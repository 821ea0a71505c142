import { expect, test } from 'vitest'
import type { CategoryView } from '../src/api/types'
import ConfidentialNotice from '../src/case/confidential/ConfidentialNotice.vue'
import { categories } from '../src/session/session'
import { mount } from './pages'

test('a dispatcher is told the district’s own category for complaints about staff', () => {
  const own = { code: '77', name_zh: '干部纪律', department: 'XFJ', traits: { purposes: ['staff_complaint'] } }
  categories.value = [own as CategoryView]
  const page = document.createElement('div')
  mount(page, ConfidentialNotice, {
    view: { restriction: { procedure: 'complaint' }, actions: [{ step: 'classify' }] },
  })
  expect(page.textContent).toContain('请归入“干部纪律”')
})
