import { expect, test } from 'vitest'
import UnitRows from '../src/desk/departments/UnitRows.vue'
import { mount } from './pages'

test('the preview of units says which are taken for ours, and which rows are left out', () => {
  const page = document.createElement('div')
  mount(page, UnitRows, {
    units: [
      { rows: [2], verdict: 'new', name_zh: '河西街道办事处', number: '040', supervisor: '指导中心', places: 3 },
      { rows: [3], verdict: 'same', name_zh: '区住建局', same_as: '住房和城乡建设局' },
      { rows: [4, 5, 6, 7, 8, 9, 10], verdict: 'skipped', reason: 'no_name' },
    ],
  })
  expect(page.textContent).toMatch(
    /跳过7行.*第4、5、6、7、8行等7行.*没有单位名称.*就是现有的“住房和城乡建设局”.*编号 040.*负责3处区域/s,
  )
})
