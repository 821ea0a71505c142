import { expect, test } from 'vitest'
import { h } from 'vue'
import Erasures from '../src/case/erasure/Erasures.vue'
import { findIdentifyingClauses } from '../src/steps/privacyWarning'
import { openAs } from './pages'
import { AT } from './panes'

test.each([
  ['我是302的租户李梅，楼顶有人搭了彩钢房。', ['我是302的租户李梅']],
  ['二楼加盖阳台，挡了我家的光', ['挡了我家的光']],
  ['举报人王先生称：一楼占了绿地', ['举报人王先生称']],
  ['302租户小孙反映楼顶加盖彩钢房', ['302租户小孙反映楼顶加盖彩钢房']],
  ['有群众反映14号楼顶加盖彩钢房', []],
  ['A shed on the roof. It blocks my window.', ['It blocks my window']],
  ['3号楼楼顶有违建，请核查后反馈我中心。', []],
])('what points to the reporter in %s', (text, found) => {
  expect(findIdentifyingClauses(text)).toEqual(found)
})

function openErasures(...items: object[]) {
  const article = () => h('article', ['邻居小孙摔伤了。', h(Erasures, { caseId: 'c', files: [] })])
  return openAs('clerk', article, {}, { '/cases/c/erasures': { may_propose: true, items } })
}

test('only a passage that stands in the case is proposed for blacking out', async () => {
  const { fill, press, says, sends } = openErasures()
  await press('删除敏感信息')
  await fill('要删除的文字', '小李')
  await press('提交复核')
  await says('没有找到这段文字')
  await fill('要删除的文字', '小孙')
  await press('提交复核')
  await sends('/cases/c/erasures', { passage: '小孙' })
})

test('a second person confirms a proposal to black out', async () => {
  const proposal = { erasure_id: 'e', state: 'proposed', passage: '小孙', at: AT, may_confirm: true, may_decline: true }
  const { press, sends } = openErasures(proposal)
  await press('确认删除')
  await sends('/erasures/e/decision', { agreed: true })
})
