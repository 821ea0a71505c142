import { bilingual } from '../../words/words'

const zh = {
  place: '范围',
  all: '不限',
  minAge: '年龄从',
  maxAge: '年龄到',
  ageOn: '年龄计算到哪天',
  anyNeed: '符合其中一项即可',
}

const en: typeof zh = {
  place: 'Place',
  all: 'Any',
  minAge: 'Age from',
  maxAge: 'Age up to',
  ageOn: 'Age on',
  anyNeed: 'One of these is enough',
}

export const t = bilingual(zh, en)
