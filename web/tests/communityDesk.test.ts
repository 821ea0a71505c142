import { expect, test } from 'vitest'
import AllowanceForm from '../src/desk/announcements/AllowanceForm.vue'
import AnnouncementCard from '../src/desk/announcements/AnnouncementCard.vue'
import CanvassForm from '../src/desk/canvass/CanvassForm.vue'
import OfficeForm from '../src/desk/community/OfficeForm.vue'
import Draft from '../src/desk/community/report/Draft.vue'
import Posted from '../src/desk/community/report/Posted.vue'
import { within } from './controls'
import { openAs } from './pages'
import { AT } from './panes'
import { waitFor } from './waiting'

const announcement = { announcement_id: 'a', made_at: AT, places: [], persons: 3, text: '今晚停水' }
const like = { title: '取暖', subject: 'people', questions: ['屋里够暖和', ''] }

test.each([
  ['/announcements/a/end', AnnouncementCard, { announcement, canEnd: true }, { text: '已恢复供水。' }],
  ['/announcements/allowances', AllowanceForm, { allowance: { community: 'c' } }, { monthly_texts: 23456 }],
  ['/offices/c', OfficeForm, { office: { code: 'c' } }, { number: '0000-1234567' }],
])('a form sends its first field to %s', async (path, component, props, typed) => {
  const { page, posted } = openAs('clerk', component, props)
  await within(page).fill('', String(Object.values(typed)[0]))
  await within(page).submit()
  await waitFor(() => expect(posted()).toMatchObject([[path, typed]]))
})

test('a canvass of people is sent with their ages, and without empty questions', async () => {
  const { page, posted } = openAs('clerk', CanvassForm, { like })
  await within(page).fill('年龄从', '80')
  await within(page).submit()
  await waitFor(() => expect(posted()[0]?.[1]).toMatchObject({ questions: ['屋里够暖和'], people: { min_age: 80 } }))
})

const sections = ['overview', 'plans'].map(subject => ({
  subject,
  title: { zh: subject },
  lines: [],
  text: '清洗了水箱',
}))
const CONTENT = { title: { zh: '居务报告' }, first_day: '2026-01-01', last_day: '2026-12-31', sections }

function openDraft(role: string) {
  const answers = { '/communities/c/report-draft?year=2026': CONTENT }
  return openAs(role, Draft, { code: 'c', period: { year: 2026 }, isCorrection: false }, answers)
}

test('a clerk saves only the sections that she has edited, and cannot post', async () => {
  const { page, findButton, posted } = openDraft('clerk')
  await within(page).fill('plans', '翻修活动室')
  await within(page).submit()
  await waitFor(() =>
    expect(posted()[0]?.[1]).toEqual({ year: 2026, texts: [{ subject: 'plans', text: '翻修活动室' }] }),
  )
  expect(findButton('公示15天')).toBeUndefined()
})

test('the committee is shown a phone number before it posts the report', async () => {
  const { page, button, posted } = openDraft('committee')
  await within(page).fill('plans', '请联系19900000001')
  const dialog = page.querySelector('dialog')!
  dialog.showModal = () => {}
  ;(await button('公示15天')).click()
  await waitFor(() => expect(dialog.textContent).toContain('19900000001'))
  expect(posted().map(([path]) => path)).toEqual(['/communities/c/report-draft'])
  await within(dialog).submit()
  const texts = [{ text: '清洗了水箱' }, { text: '请联系19900000001' }]
  await waitFor(() => expect(posted()[1]).toMatchObject(['/communities/c/reports', { texts }]))
})

test('a posted report is printed with its texts, which are withdrawn for a reason', async () => {
  const report = { report_id: 'r', community: 'c', content: CONTENT, posted_at: AT, posted_until: AT }
  const { page, button, posted } = openAs('committee', Posted, { report, isReplaced: false })
  window.print = () => {}
  ;(await button('打印张贴')).click()
  await waitFor(() => expect(document.querySelector('.print-out')?.textContent).toContain('清洗了水箱'))
  ;(await button('撤下文字')).click()
  await within(page).fill('理由', '写了私人电话')
  await within(page).submit()
  await waitFor(() => expect(posted()).toEqual([['/community-reports/r/withdrawal', { reason: '写了私人电话' }]]))
})
