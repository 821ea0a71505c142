import { expect, test, vi } from 'vitest'
import type { Component } from 'vue'
import Departments from '../src/desk/departments/Departments.vue'
import DistrictForm from '../src/desk/district/DistrictForm.vue'
import NewPlaces from '../src/desk/imports/NewPlaces.vue'
import OutlineFile from '../src/desk/outlines/OutlineFile.vue'
import BuildingForm from '../src/desk/reference/BuildingForm.vue'
import FileImport from '../src/desk/reference/FileImport.vue'
import HolidayNotice from '../src/desk/reference/HolidayNotice.vue'
import Reference from '../src/desk/reference/Reference.vue'
import Letterhead from '../src/district/Letterhead.vue'
import { mount, openAs } from './pages'
import { json } from './server'
import { waitFor } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: unknown, { slots }: { slots: { default(): unknown } }) => slots.default(),
}))
vi.mock('../src/map/OutlineMap.vue', () => ({ __esModule: true, default: () => null }))

const named = (code: string, name_zh: string, more = {}) => ({
  code,
  name_zh,
  name_en: name_zh,
  valid_to: null,
  ...more,
})
const TASK = {
  parent: '06',
  kind: 'D',
  department: 'SFJ',
  urgency: 'N',
  limit: '20d',
  traits: { procedure: 'dispute', resembles: '0603' },
}
const WORKER = { account_id: 'w', display_name: '赵秀英', state: 'active', appointments: [{ grid: 'g' }] }
const REFERENCE = {
  '/reference/categories': { items: [named('06', '矛盾纠纷', { parent: null }), named('0603', '民商债务纠纷', TASK)] },
  '/reference/departments': { items: [named('SFJ', '司法局'), named('COM', '社区')] },
  '/reference/places?tier=community&ended=true': {
    items: [named('c', '东凤社区', { tier: 'community', parent: 's', street: '城关街道' })],
  },
  '/reference/places?tier=street&ended=true': { items: [named('s', '城关街道', { tier: 'street', parent: 'd' })] },
  '/reference/places?tier=district&ended=true': { items: [named('d', '河东区', { tier: 'district' })] },
  '/reference/places?tier=grid&ended=true': { items: [named('g', '第一网格', { tier: 'grid', parent: 'x' })] },
  '/reference/open-cases': { total: 3, categories: {}, departments: {}, grids: { g: 3 } },
  '/accounts': { items: [WORKER], next_cursor: null },
}
const FILE = new File(['a'], 'a.csv')
const open = (component: Component, answers = {}, props = {}) => openAs('operator', component, props, answers)

function openReference(hash: string, answers = {}) {
  history.replaceState(null, '', `/reference#${hash}`)
  return open(Reference, { ...REFERENCE, ...answers })
}

test('a district whose disputes go to a bureau is offered mediation in the community, and keeps its time limit', async () => {
  const { page, says, bodies } = openReference('offers')
  await says('现由司法局主办')
  page.querySelector('form[aria-label=民商债务纠纷]')!.dispatchEvent(new Event('submit'))
  const adopted = { code: '0603', department: 'COM', on: expect.any(String) }
  await waitFor(() => expect(bodies('/reference/categories')).toEqual([adopted]))
})

test('a new category is opened once it is saved', async () => {
  const { fill, press, sends } = openReference('category/new', { 'POST /reference/categories': { code: '77' } })
  await fill('中文名称', '低空经济')
  await press('保存')
  await sends('/reference/categories', { name_zh: '低空经济', group: true })
  await waitFor(() => expect(location.hash).toBe('#category/77'))
})

test('a change for a later day is sent alone, and shown as planned', async () => {
  const changes = { items: [] as object[] }
  const { fill, press, says, bodies } = openReference('category/0603', { '/reference/changes': changes })
  await fill('时限', '5wd')
  await fill('生效日期', '2099-05-01')
  changes.items = [{ kind: 'category', code: '0603', on: '2099-05-01', version: null, fields: [] }]
  await press('保存')
  await says('待生效')
  expect(bodies('/reference/categories')).toEqual([{ code: '0603', limit: '5wd', on: '2099-05-01' }])
})

test('a grid names its workers and its open cases, and cannot be removed', async () => {
  const { page, says, findButton } = openReference('place/g')
  await says('赵秀英')
  expect(page.querySelector('a[href="/accounts#w"]')!.closest('section')!.textContent).toContain('3件')
  expect(findButton('删除')).toBeUndefined()
})

test('an unused community is renamed, taken out of its street, and removed after a question', async () => {
  const { field, fill, press, sends, bodies } = openReference('place/c')
  expect((await field('所属街道（镇）')).value).toBe('s')
  await fill('所属街道（镇）', 'd')
  await fill('中文名称', '东风社区')
  await press('保存')
  await sends('/reference/places', { code: 'c', parent: 'd', name_zh: '东风社区' })
  await press('删除')
  expect(bodies('/reference/places/c/removal')).toEqual([])
  await press('确认删除')
  await sends('/reference/places/c/removal', {})
})

test('a building is renamed, and the refusal to remove it is shown', async () => {
  vi.stubGlobal('confirm', () => true)
  const answers = { '/reference/places/b/removal': json({ code: 'unfit_reference', detail: '还登记着居民' }, 422) }
  const { fill, press, sends, says } = open(BuildingForm, answers, { building: named('b', '锦秀1号楼') })
  await press('删除')
  await says('还登记着居民')
  await fill('中文名称', '锦绣1号楼')
  await press('保存')
  await sends('/reference/places', { code: 'b', name_zh: '锦绣1号楼' })
})

test('a file is refused by its row, and a corrected one is checked before it counts', async () => {
  const answers = {
    '/reference/jobs': { state: 'refused', refusal: { detail: '第2行：没有填写社区', fields: {} } } as object,
  }
  const { attach, press, says, sends } = open(FileImport, answers)
  await attach('[type=file]', FILE)
  await says('第2行：没有填写社区')
  const communities = [{ name_zh: '东凤社区', is_new: true, grids: ['东凤社区第一网格', '东凤社区第二网格'] }]
  answers['/reference/jobs'] = { state: 'done', outcome: { changed: 3, communities, others: [] } }
  await attach('[type=file]', FILE)
  await says('第一网格、第二网格')
  await press('全部导入')
  await says('已导入 1 个社区、2 个网格')
  await sends('/reference/jobs', ...['true', 'true', 'false'].map(dry_run => ({ dry_run })))
})

test('a pasted holiday notice shows its changes before it is published', async () => {
  const calendar = { year: 2029, is_partial: true, changes: [{ day: '2029-03-05', works: false }] }
  const { fill, press, says, sends } = open(HolidayNotice, { '/calendar': calendar })
  await fill('国务院办公厅的放假通知', '3月5日放假1天。')
  await press('读取通知')
  await says('其余日期保持不变。2029年3月5日星期一 改为休息')
  await press('核对无误，公布')
  await sends('/calendar', { dry_run: 'true' }, { dry_run: 'false' })
})

test('outlines are saved only once each is matched, assigned or left out', async () => {
  const polygons = [[[[113.54, 37.82]]]]
  const preview = {
    outlines: ['WG-A', '第九十网格'].map(label => ({ label, polygons, unmatched: 'unknown' })),
    places: [named('c', '东凤社区'), named('g', '第一网格', { parent: 'c' })],
    meridians: [{ meridian_deg: 114, longitude_deg: 113.54, latitude_deg: 37.82 }],
    meridian_deg: 114,
    in_metres: true,
    far: null,
  }
  const { attach, fill, tick, press, says, sends, findButton } = open(OutlineFile, {
    '/reference/outlines/preview': preview,
  })
  await attach('边界文件', FILE)
  await says('太原以东约90公里（中央经线114°）')
  await press('指定网格')
  await fill('WG-A对应的网格或社区', 'g')
  expect(findButton('保存边界')!.disabled).toBe(true)
  await tick('不导入没有对应上的图形')
  await press('保存边界')
  await sends('/reference/outlines', { assigned: '{"WG-A":"g"}', meridian_deg: '114', leave_unmatched: 'true' })
})

test('a unit is found by its number', async () => {
  const items = ['9444', '9466'].map(number => ({
    department: named(number, `城建办${number}`, { number }),
    categories: [],
  }))
  const { fill, findButton } = open(Departments, { '/departments': { items } })
  await fill('名称或编号', '9466')
  expect(['9444', '9466'].filter(number => findButton(`改名 城建办${number}`))).toEqual(['9466'])
})

test('the buildings that a roster would add are listed with the estates that they resemble', () => {
  const items = [{ name: '示例花圆4号楼', community: '', grid: '', is_new: true, homes: 2, resembles: '示例花园' }]
  const { page } = open(NewPlaces, {}, { places: { buildings: 1, homes: 2, items }, isSaved: false })
  expect(page.textContent).toMatch(/将新建1栋楼、2套住房.*示例花圆4号楼.*与“示例花园”相似/s)
})

const DISTRICT = named('140303', '矿区', {
  phones: [],
  unused_parts: [],
  emblem: null,
  reply_frame: { asked: '反映', found: '经查' },
})

test('a part that is unticked is saved as unused', async () => {
  const { tick, press, sends } = open(DistrictForm, { '/district': DISTRICT })
  await tick('办事申请')
  await press('保存')
  await sends('/district', { code: '140303', unused_parts: ['applications'] })
})

test('an emblem is reduced, shown on the letterhead and removed, and what is no picture is refused', async () => {
  const sizes: number[][] = []
  vi.stubGlobal('createImageBitmap', async (file: File) =>
    file === FILE ? Promise.reject(new Error()) : { width: 1200, height: 600 },
  )
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue({ drawImage() {} } as never)
  vi.spyOn(HTMLCanvasElement.prototype, 'toBlob').mockImplementation(function (this: HTMLCanvasElement, done) {
    sizes.push([this.width, this.height])
    done(new Blob(['png']))
  })
  const answers = {
    '/district': DISTRICT,
    '/district/emblem': { ...DISTRICT, emblem: 'abc' },
    '/district/emblem/removal': DISTRICT,
  }
  const { attach, press, says, sends } = open(DistrictForm, answers)
  const letterhead = document.createElement('div')
  mount(letterhead, Letterhead)
  await attach('标志', FILE)
  await says('不是能打开的图片')
  await attach('标志', new File(['jpeg'], '区徽.jpg'))
  await press('保存')
  await says('已保存。')
  expect(sizes).toEqual([[256, 128]])
  expect(letterhead.querySelector('img')!.src).toContain('abc')
  await press('不用标志')
  await press('保存')
  await sends('/district/emblem/removal', {})
})
