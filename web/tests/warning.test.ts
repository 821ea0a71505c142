import { expect, test } from 'vitest'
import { adviceFor } from '../src/phone/warning/advice'
import { t } from '../src/phone/warning/words'
import { words } from '../src/words/words'

test.each([
  ['楼道里闻到煤气', words.gas],
  ['屋里一股臭鸡蛋味', words.gas],
  ['有煤汽味', words.gas],
  ['家里有媒气味', words.gas],
  ['气味很大 头晕 灶关不上', words.gas],
  ['灶台柜门关不上', ''],
  ['灶台漏气了', words.gas],
  ['厨房漏气了', words.gas],
  ['楼道有气味 像煤气', words.gas],
  ['楼道有股怪味，可能是天然气', words.gas],
  ['有股怪味，不像煤气', ''],
  ['屋里有气味头晕', words.gas],
  ['头有点晕，家里一股怪味', words.gas],
  ['煤气阀门关不严', words.gas],
  ['好像漏气了', words.gas],
  ['快来，是不是漏气了', words.gas],
  ['轮胎好像漏气了', ''],
  ['轮胎漏气了', ''],
  ['家里的车胎漏气了', ''],
  ['厨房水龙头关不严', ''],
  ['垃圾桶有气味', ''],
  ['I smell gas', words.gas],
  ['车棚着火了', t.advice.fire],
  ['老人困在电梯里', t.advice.trapped],
  ['有人晕倒了', t.advice.collapse],
  ['燃气泄漏起火', `${words.gas} ${t.advice.fire}`],
  ['燃气费怎么交', ''],
  ['楼道堆物有火灾隐患', ''],
  ['A fire door is broken', ''],
])('the advice fits “%s”', (text, advice) => expect(adviceFor(text)).toBe(advice))
