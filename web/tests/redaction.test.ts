import { expect, test } from 'vitest'
import { findIdentifyingClauses } from '../src/steps/privacyWarning'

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
