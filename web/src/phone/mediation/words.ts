import { bilingual } from '../../words/words'

const zh = {
  title: '我参加的调解',
  meetings: '会谈日期',
  noAgreement: '目前没有登记协议。',
  nothing: '没有可以显示的内容。',
  ask: '内容有出入，或者协议没有履行，请告诉调解员或社区服务中心。',
}
const en: typeof zh = {
  title: 'My mediation',
  meetings: 'Meetings',
  noAgreement: 'No agreement is on record.',
  nothing: 'There is nothing to show.',
  ask: 'If something is wrong here, or the agreement is not kept, tell the mediator or the service centre.',
}

/** The texts for the other party of a mediation. */
export const t = bilingual(zh, en)
