import { expect, test } from 'vitest'
import UnitRows from '../src/desk/departments/UnitRows.vue'
import FileImport from '../src/desk/reference/FileImport.vue'
import { chooseFiles, enter, within } from './controls'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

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

test('the preview points out communities, and a number with two names', () => {
  const page = document.createElement('div')
  mount(page, UnitRows, {
    units: [
      { rows: [2], verdict: 'community', name_zh: '柳林社区工作站' },
      { rows: [3, 4], verdict: 'new', name_zh: '园林所', number: '8', other_names: ['绿化队'] },
    ],
  })
  expect(page.textContent).toMatch(/采用“园林所”，另有“绿化队”.*它自己的工作人员.*柳林社区工作站.*还没有这个社区/s)
})

test('matches that are made and taken back go with every later request', async () => {
  const outcome = {
    changed: 3,
    communities: [],
    others: [],
    units: [
      { rows: [2], verdict: 'new', name_zh: '市场和食品监管分局' },
      { rows: [3], verdict: 'new', name_zh: '林业局' },
      { rows: [4], verdict: 'same', name_zh: '区住建局', same_as: '住房和城乡建设局', guessed: 'ZJJ' },
    ],
    unlisted_departments: [
      { code: 'SCJ', name_zh: '市场监督管理局', categories: 2, dangers: ['lift_rescue'], likely: 2 },
      { code: 'STJ', name_zh: '生态环境分局', categories: 1 },
    ],
  }
  const server = fakeServer(() => json({ job_id: 'j', dry_run: true, state: 'done', outcome }))
  const page = document.body.appendChild(document.createElement('div'))
  const { press } = within(page)
  const expectSent = async (same: object) => {
    const getLast = () => server.received.filter(each => each.method === 'POST').pop()!.body as FormData
    await waitFor(() => expect(JSON.parse(getLast().get('units') as string)).toEqual({ same }))
    await waitFor(() => expect(page.textContent).not.toContain('正在处理'))
  }
  mount(page, FileImport, { only: 'units' })
  const input = page.querySelector<HTMLInputElement>('[type=file]')!
  await chooseFiles(input, new File(['a'], 'a.csv'))

  await press('采用建议：市场和食品监管分局')
  await expectSent({ SCJ: 2 })
  expect(page.textContent).toContain('负责险情：电梯')
  await press('不是“住房和城乡建设局”')
  await expectSent({ SCJ: 2, ZJJ: null })
  const picker = page.querySelectorAll('select')[1]!
  await enter(picker, '3')
  await expectSent({ SCJ: 2, ZJJ: null, STJ: 3 })
})
