import { bilingual } from '../../words/words'

const zh = {
  find: '编号、内容或地址',
  arrived: '办理结果已送达',
  check: '待核查',
  lead: '接下来由主办单位办结',
}

const en: typeof zh = {
  find: 'Number, words or address',
  arrived: 'Your result has arrived',
  check: 'It will be checked next',
  lead: 'The lead completes it next',
}

/** What the list of orders says about a result that was sent. */
export const t = bilingual(zh, en)
