import { bilingual } from '../words/words'

const zh = {
  named: '问题是在文中提到的这个地方吗？',
  use: (name: string) => `就在${name}`,
  which: '从提到的地方中选一处',
  foreign: (name: string) => `文中提到的地方（${name}）不在您负责的范围内，请核对地点。`,
  reason: '按上报内容中提到的地点更正',
}

const en: typeof zh = {
  named: 'Is the problem at the place that the text names?',
  use: name => `It is at ${name}`,
  which: 'Pick one of the places named',
  foreign: name => `The text names a place outside your area (${name}). Check where the problem is.`,
  reason: 'The report names this place',
}

/** The texts that offer a place which a report names. */
export const t = bilingual(zh, en)
