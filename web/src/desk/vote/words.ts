import { bilingual } from '../../words/words'

const zh = {
  title: '表决事项',
  text: '选票上的问题',
  who: '由谁表决',
  electorates: {
    households: '每户一票，过半数同意',
    adults: '每位成年居民一票，过半数同意',
    owners: '业主记名表决，人数和面积都过半数同意',
    major: '业主记名表决，人数和面积都达四分之三同意',
  },
  secret: '无记名投票',
  important: '重要事项，已经社区党组织研究',
  studiedOn: '研究日期',
  study: '研究意见',
  opens: '开始投票',
  closes: '结束投票',
  preview: '预览',
  households: (n: number): string => `名册上将有${n}户。`,
  adults: (n: number): string => `名册上将有${n}位成年居民。`,
  owners: (n: number): string => `名册上将有${n}位业主。`,
  nobody: '这个范围内没有可以投票的人。请改选范围，或先在“居民”中补登记。',
  tooFew: '不足十票，无法保密。请取消“无记名投票”，或扩大范围。',
  dates: (notice: number, publication: number): string =>
    `今天公告，至少${notice}天后开始投票。投票结束、纸质选票录完后自动计票，结果公示${publication}天，再由您确认。`,
  announce: '发布表决公告',
  announcing: '正在编制名册……',
  rollIsLate: '名册还没有编好。请稍后再点一次“发布表决公告”。',
}

const en: typeof zh = {
  title: 'Matter',
  text: 'The question on the ballot',
  who: 'Who votes',
  electorates: {
    households: 'Each household; more than half must agree',
    adults: 'Each adult; more than half must agree',
    owners: 'The owners, by name; more than half of owners and area must agree',
    major: 'The owners, by name; three quarters of owners and area must agree',
  },
  secret: 'Secret ballot',
  important: 'An important matter, which the Party organisation has studied',
  studiedOn: 'Studied on',
  study: 'Its opinion',
  opens: 'Voting opens',
  closes: 'Voting ends',
  preview: 'Preview',
  households: n => `Households on the roll: ${n}.`,
  adults: n => `Adults on the roll: ${n}.`,
  owners: n => `Owners on the roll: ${n}.`,
  nobody: 'Nobody in these places can vote. Choose other places, or put the residents on record first.',
  tooFew: 'Fewer than ten ballots cannot be kept secret. Untick “Secret ballot”, or choose more places.',
  dates: (notice, publication) =>
    `Notice is given today, at least ${notice} days before voting. The vote is counted once it has ended and all paper ballots are entered. You certify the result after ${publication} days of publication.`,
  announce: 'Announce the vote',
  announcing: 'Compiling the roll…',
  rollIsLate: 'The roll is not ready yet. Choose “Announce the vote” again in a moment.',
}

/** The texts of the form that announces a vote. */
export const t = bilingual(zh, en)
