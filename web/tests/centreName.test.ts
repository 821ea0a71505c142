import { expect, onTestFinished, test } from 'vitest'
import { readProblem } from '../src/api/call'
import { t } from '../src/case/words'
import { readDistrict } from '../src/district/district'
import { centreName, words } from '../src/words/words'
import { fakeServer, json } from './server'

test('texts and refusals call the centre by the district’s own name for it', async () => {
  onTestFinished(() => void (centreName.value = undefined))
  fakeServer(() => json({ code: '140303', centre: '区综治中心' }))
  await readDistrict()
  expect([t.dangerReported, words.roles.dispatcher]).toEqual(['险情已报给区综治中心', '区综治中心调度员'])
  expect(t.asks.extension(3)).toBe('申请延期3天，等待区综治中心决定。')
  expect((await readProblem(json({ title: '请联系区指导中心' }))).message).toBe('请联系区综治中心')
})
