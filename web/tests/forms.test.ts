import { expect, test } from 'vitest'
import { Problem } from '../src/api/call'
import { buildPath, buildBody, validateFields, findErrorField, type FormSchema } from '../src/steps/schema'
import { toLocalMinute } from '../src/time/calendar'

const FORM: FormSchema = {
  path: '/orders/{order_id}/parts/{department}/excuse',
  fixed: { step: 'excuse' },
  fields: [
    { name: 'department', kind: 'department', required: true },
    { name: 'text', kind: 'text', least: 5 },
    { name: 'contact.channel', kind: 'choice' },
    { name: 'contact.at', kind: 'moment' },
    { name: 'evidence', kind: 'files' },
  ],
}
const TEXTS = { needed: 'needed', needsFile: 'add a file', atLeast: (least: number) => `at least ${least}` }

test('an address takes its ids from the view and from the form', () => {
  const order = { order_id: 'o1', department: 'lead' }
  expect(buildPath(FORM, order, { department: 'a/b' })).toBe('/orders/o1/parts/a%2Fb/excuse')
})

test("a body is trimmed and nested, has the district's time, and omits what is empty or in the path", () => {
  const answers = { department: 'd1', text: ' done ', 'contact.channel': 'phone', 'contact.at': '2026-03-02T09:30' }
  expect(buildBody(FORM, answers, { evidence: [] }, '2026-03-03T00:00:00Z')).toEqual({
    step: 'excuse',
    text: 'done',
    contact: { channel: 'phone', at: '2026-03-02T09:30:00+08:00' },
  })
})

test('missing and short answers are named by field', () => {
  expect(validateFields(FORM, [], { department: '', text: ' ab  ' }, [], TEXTS)).toEqual({
    department: 'needed',
    text: 'at least 5',
  })
})

test('a photo stands in for text unless both are needed', () => {
  const faults = (needs: string[]) => validateFields(FORM, needs, { department: 'd1', text: '' }, ['evidence'], TEXTS)
  expect(faults(['text'])).toEqual({})
  expect(faults(['text', 'photo'])).toEqual({ text: 'needed' })
})

test('a time that the step needs may be left out, and is then now', () => {
  expect(validateFields(FORM, ['contact.at'], { department: 'd1', 'contact.at': '' }, [], TEXTS)).toEqual({})
})

test('a refusal is shown at the field that it is about', () => {
  expect(findErrorField(FORM, new Problem(422, 'evidence_missing', '', '', { missing: 'photo' }))).toBe('evidence')
  expect(findErrorField(FORM, new Problem(409, 'conflict', ''))).toBeUndefined()
})

test("a minute is shown by the district's clock", () => {
  expect(toLocalMinute(Date.parse('2026-03-01T16:05:00Z'))).toBe('2026-03-02T00:05')
})

test('a missing photo is asked for as a file', () => {
  expect(validateFields(FORM, ['photo'], { department: 'd1' }, [], TEXTS)).toEqual({ evidence: 'add a file' })
})
