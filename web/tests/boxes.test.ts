import { describe, expect, test } from 'vitest'
import { refreshAll } from '../src/api/query'
import type { Boxes, CountPreview, VoteView } from '../src/api/types'
import BoxesPanel from '../src/decisions/boxes/BoxesPanel.vue'
import { paperParts } from '../src/decisions/boxes/paper'
import { layOut, type ProjectedStanding } from '../src/decisions/boxes/projection'
import { findFaults, toTypedSheet, type TypedSheet } from '../src/decisions/boxes/sheet'
import { describeTurnout, standingsOf, type Standing } from '../src/decisions/boxes/standings'
import { subtotalTable } from '../src/decisions/boxes/subtotals'
import { typeInto } from './controls'
import { openAs } from './pages'
import { json } from './server'
import { waitFor } from './waiting'

const candidates = [
  { code: 'a', name: '王芳', post: 'director' },
  { code: 'b', name: '李强', post: 'director' },
  { code: 'c', name: '赵敏', post: 'member' },
  { code: 'd', name: '孙伟', post: 'member' },
  { code: 'e', name: '周静', post: 'member' },
]
const posts = [
  { post: 'director', seats: 1 },
  { post: 'member', seats: 2 },
]
const election = {
  vote_id: 'v',
  community: 'c02',
  state: 'counting',
  seats: 3,
  options: [...'abcde'],
  candidates,
  posts,
} as VoteView
const withWriteIn = {
  ...election,
  options: [...'abcdew'],
  candidates: [...candidates, { code: 'w', name: '吴刚', post: 'director', write_in: true }],
} as VoteView
const parts = paperParts(election)
const figures = { issued: 100, returned: 98, invalid: 2, blank: 1, votes: { a: 60, b: 30, c: 80, d: 50, e: 50 } }

function faultsOf({ votes, ...changes }: Partial<TypedSheet>, canMix = false) {
  const sheet = toTypedSheet(parts, figures)
  return findFaults({ ...sheet, ...changes, votes: { ...sheet.votes, ...votes } }, { parts, atMost: 120, canMix })
}

describe('the arithmetic of a tally sheet', () => {
  test('accepts a sheet that adds up, also in wide digits', () => {
    expect(faultsOf({})).toEqual({})
    expect(faultsOf({ issued: '１２０', votes: { a: '65' } })).toEqual({})
  })

  test('finds no fault in figures that are not typed yet', () => {
    expect(findFaults(toTypedSheet(parts), { parts, atMost: 120, canMix: true })).toEqual({})
    expect(faultsOf({ votes: { a: '1', b: '1', c: '1', d: '1', e: '' } })).toEqual({})
  })

  test.each([
    [{ issued: '１２１' }, 'issued', '发出121张，但名册上只有120票'],
    [{ issued: '97' }, 'returned', '比发出的97张多1张'],
    [{ issued: '97' }, 'returned', '由其宣告投票无效。可用本页的申诉表'],
    [{ invalid: '98' }, 'blank', '共99张，多于收回的98张'],
    [{ votes: { c: '96' } }, 'c', '“赵敏”得96票，但有效票只有95张'],
    [{ votes: { d: '61' } }, 'e', '多出了1票'],
    [{ votes: { a: '0', b: '0', d: '7', e: '7' } }, 'e', '还差1票'],
  ])('explains %j with its numbers', (changes, field, message) => {
    expect(faultsOf(changes)).toEqual({ [field]: expect.stringContaining(message) })
  })

  test('counts a write-in towards the post', () => {
    const write_ins = [{ post: 'director' as const, person_id: 'p', name: '吴刚', votes: '6' }]
    expect(faultsOf({ write_ins })).toEqual({ 'director p': expect.stringContaining('合计96票') })
  })

  test('refuses nine papers only while there is a box to mix them into', () => {
    const small = { returned: '9', votes: { a: '6', b: '0', c: '0', d: '0', e: '0' } }
    expect(faultsOf(small, true)).toEqual({ returned: expect.stringContaining('并箱') })
    expect(faultsOf(small)).toEqual({})
  })
})

test('a recount asks for the printed names only, not for those written in', () => {
  expect(paperParts(withWriteIn)).toEqual(parts)
})

describe('a result by post', () => {
  const outcome = (codes: string, elected: string, tied = '') => ({
    valid: true,
    elected: [...elected],
    tied: [...tied],
    vacant: tied ? 1 : 0,
    candidates: Object.fromEntries([...codes].map(code => [code, {}])),
  })
  const count = {
    roll: 120,
    ballots: 98,
    votes: { ...figures.votes, w: 35 },
    names: Object.fromEntries(withWriteIn.candidates.map(({ code, name }) => [code, name])),
    outcome: { valid: true },
    elected: {},
    posts: [
      { ...posts[0], elected: outcome('abw', 'a') },
      { ...posts[1], elected: outcome('cde', 'c', 'de'), run_off: ['d', 'e'] },
    ],
  } as unknown as CountPreview

  test('ranks write-ins among the candidates before they are published', () => {
    const rows = standingsOf(election, count)[0]!.rows.map(({ name, mark }) => [name, mark])
    expect(rows).toEqual([
      ['王芳', '当选'],
      ['吴刚（另选）', ''],
      ['李强', ''],
    ])
  })

  test('names those who are tied, and the run-off', () => {
    expect(standingsOf(election, count)[1]!.notes.join('')).toBe(
      '孙伟、周静票数相同，尚有1个名额未定。再次投票的候选人：孙伟、周静。',
    )
  })

  test('elects nobody in a void vote', () => {
    const voided = { ...election, void_reason: '票箱被调换' }
    expect(standingsOf(voided, count).flatMap(({ rows }) => rows.filter(row => row.mark))).toEqual([])
    expect(describeTurnout(voided, count)).toContain('宣告无效')
  })
})

test('the projector leaves out a long tail of names, but no winner', () => {
  const rows = Array.from({ length: 30 }, (_, index) => ({ name: '王芳', mark: index < 7 ? '当选' : '' }))
  const [[shown]] = layOut([{ rows } as Standing]).columns as [[ProjectedStanding]]
  expect([shown.rows.length, shown.leftOut]).toEqual([10, 20])
})

test('the report names what each subtotal holds, and adds them up', () => {
  const items = ['中心', '门厅', '流动'].map((name, index) => ({ number: index + 1, name }))
  const subtotals = [
    { ...figures, listed: 120, boxes: [1, 3], online: 4, votes: { w: 2 } },
    { ...figures, listed: 110, boxes: [2], online: 0, votes: { w: 3 } },
  ]
  const { headings, rows } = subtotalTable(withWriteIn, { items, subtotals } as unknown as Boxes)
  expect(headings).toEqual(['中心、流动、网上投票', '门厅', '合计'])
  expect(rows[7]).toEqual({ label: '主任：吴刚（另选）', figures: [2, 3, 5] })
})

describe('the count', () => {
  const SHEET = { ...['100', '98', '2', '1', '60', '30', '80', '50', '50'] } as Record<number, string>
  const MOBILE = { number: 2, name: '上门票箱', kind: 'mobile', places: [], listed: 12, at_most: 12, stage: 'sealed' }

  function showCount(box: object, mayEnter = true, others: object[] = []) {
    const items = [{ number: 1, name: '中心', kind: 'polling_place', places: [], listed: 120, at_most: 120, ...box }]
    const answers: Record<string, object> = {
      '/votes/v/boxes/mixing': {},
      '/votes/v/boxes/recount': {},
      '/votes/v/boxes/desk': { vote_id: 'v', items: [...items, ...others], may_enter: mayEnter, may_recount: mayEnter },
      '/votes/v/boxes/totals': {},
    }
    const shown = openAs('committee', BoxesPanel, { vote: election }, answers)
    const inputs = () => [...shown.page.querySelectorAll<HTMLInputElement>('input[inputmode=numeric]')]
    async function submit(button: string, typed: Record<number, string>) {
      await shown.says(button)
      shown.page.querySelector<HTMLElement>('li[aria-label=中心] button')!.click()
      await shown.says('发出选票')
      for (const [index, text] of Object.entries(typed)) {
        await typeInto(inputs()[Number(index)]!, text)
      }
      await shown.says('有效票：')
      shown.page.querySelector('form')!.dispatchEvent(new Event('submit'))
    }
    return { ...shown, submit, answers, box: items[0]! }
  }

  test('names the figures that differ, and lets their author correct just those', async () => {
    const { says, bodies, submit } = showCount({ stage: 'disputed', differences: ['blank', 'd'], mine: figures })
    await says('不一致的是：空白票；委员：孙伟。')
    await submit('修改我的录入', { 7: '55' })
    await waitFor(() => expect(bodies()).toMatchObject([{ box: 1, issued: 100, blank: 1, evidence: [] }]))
    expect(bodies()[0]).toHaveProperty('votes.3', { option: 'd', votes: 55 })
  })

  test('asks for a photo of the signed sheet only until a colleague has added one', async () => {
    const { page, says, submit, answers, box } = showCount({ stage: 'sealed' })
    const detail = '请附上已签字的计票单照片'
    answers['/votes/v/boxes/totals'] = json({ code: 'invalid', title: '', detail, fields: { field: 'evidence' } }, 422)
    await submit('录入计票单', SHEET)
    await says(detail)
    Object.assign(box, { listed: 119 })
    refreshAll()
    await says('名册共119票')
    expect(page.textContent).toContain(detail)
    Object.assign(box, { stage: 'entered_once' })
    refreshAll()
    await says('已录入一次')
    expect(page.textContent).not.toContain(detail)
  })

  test.each([
    ['entered the sheet with its photo', {}, SHEET],
    ['mixed another box into this one', { at_most: 90 }, SHEET],
    ['opened the last other box', {}, { ...['9', '9', '0', '0', '9', '0', '9', '9', '0'] } as Record<number, string>],
  ])('does not refuse an entry before it has heard that a colleague has %s', async (_, box, sheet) => {
    const { posts, submit } = showCount({ stage: 'sealed', ...box }, true, [MOBILE])
    await submit('录入计票单', sheet)
    await posts(['/votes/v/boxes/totals', { box: 1, evidence: [] }])
  })

  test('mixes a mobile box into the first one that is still sealed', async () => {
    const { press, posts } = showCount({ stage: 'sealed' }, true, [MOBILE])
    await press('并箱')
    await press('记录并箱')
    await posts(['/votes/v/boxes/mixing', { box: 2, into: 1 }])
  })

  test('offers a recount without unfolding the sheet', async () => {
    const { page, says, press, fill, posts } = showCount({ stage: 'settled', figures })
    await says('重新计票')
    expect(page.querySelector('details button')).toBeNull()
    await press('重新计票')
    await fill('理由', '两叠选票放反了。')
    await press('重新计票')
    await posts(['/votes/v/boxes/recount', { box: 1, reason: '两叠选票放反了。' }])
  })

  test('says that a box awaits its recount', async () => {
    const replaced = [{ figures, evidence: [], replaced_at: '2027-02-02T10:00:00Z', reason: '放反了' }]
    await showCount({ stage: 'sealed', replaced }).says('待重新计票')
  })

  test('offers the district nothing to press', async () => {
    const { page, says } = showCount({ stage: 'entered_once' }, false)
    await says('已录入一次')
    expect(page.querySelector('button')).toBeNull()
  })
})
