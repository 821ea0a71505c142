import { expect, test } from 'vitest'
import { createSSRApp } from 'vue'
import { renderToString } from 'vue/server-renderer'
import KeptNotice from '../src/case/confidential/KeptNotice.vue'
import { inOneLanguage } from '../src/district/title'
import { SENTENCES } from '../src/words/stored'

test.each([
  [[], false],
  [[{ step: 'release' }], true],
])('held words name their next step only to somebody who may take it (%j)', async (actions, isNamed) => {
  const html = await renderToString(createSSRApp(KeptNotice, { view: { kept_for: 'later_words', actions } }))
  expect([html.includes('先由区指导中心查看'), html.includes('交经办人查看')]).toEqual([true, isNamed])
})

test('the kind of a danger stays before a sentence that is shown in one language', () => {
  const sentence = SENTENCES.find(each => each.startsWith('有人可能有危险'))!
  expect(inOneLanguage(`【暴力】${sentence}`, SENTENCES)).toBe('【暴力】有人可能有危险，详情只给救援单位和区指导中心。')
})
