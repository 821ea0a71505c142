import { bilingual } from '../words/words'

const zh = {
  passed: '通过',
  notPassed: '未通过',
  noQuorum: '未达法定人数',
  electedAre: (names: string[]): string => (names.length ? `${names.join('、')}当选` : '无人当选'),
  electsNobody: '无人当选。以下票数仅作记录。',
  decidesNothing: '没有作出决定。以下票数仅作记录。',
  isVoid: '本次表决已宣告无效，以下计票结果不生效。',
  options: { yes: '同意', no: '不同意', abstain: '弃权' } as Record<string, string>,
  spoiled: '废票',
  elected: '当选',
  tied: '票数相同，须再次投票',
  withdrawn: '已退出',
  ballots: (n: number): string => `${n}票`,
  households: (n: string): string => `${n}户`,
  people: (n: string): string => `${n}人`,
  area: (n: string): string => `的面积${n}平方米`,
  tookPart: (amount: string, percent: string, verdict: string): string =>
    `参加投票${amount}，占全部的${percent}%，${verdict}。`,
  agreed: (amount: string, percent: string, verdict: string): string =>
    `同意${amount}，占参加投票的${percent}%，${verdict}。`,
  above: (holds: boolean, share: string): string => `${holds ? '超过' : '未超过'}${share}`,
  atLeast: (holds: boolean, share: string): string => `${holds ? '达到' : '未达'}${share}`,
  shares: { '1/2': '半数', '1/3': '三分之一', '2/3': '三分之二', '3/4': '四分之三' } as Record<string, string>,
  before: (lines: { name: string; ballots: number }[], verdict: string): string =>
    `更正前：${lines.map(({ name, ballots }) => `${name}${ballots}票`).join('，')}；${verdict}。`,
  concerned: (places: string[]): string => `范围：${places.join('、')}`,
}

const en: typeof zh = {
  passed: 'Passed',
  notPassed: 'Not passed',
  noQuorum: 'Too few took part',
  electedAre: names => (names.length ? `Elected: ${names.join(', ')}` : 'Nobody was elected'),
  electsNobody: 'Nobody was elected. The figures below are for the record only.',
  decidesNothing: 'Nothing was decided. The figures below are for the record only.',
  isVoid: 'This vote was declared void. The count below has no effect.',
  options: { yes: 'Yes', no: 'No', abstain: 'Abstained' },
  spoiled: 'Invalid',
  elected: 'Elected',
  tied: 'Tied; another vote decides',
  withdrawn: 'Withdrawn',
  ballots: n => `${n}`,
  households: n => `${n} of the households`,
  people: n => `${n} of the voters`,
  area: n => `${n} m² of floor area`,
  tookPart: (amount, percent, verdict) => `Took part: ${amount}, ${percent}% of all, ${verdict}.`,
  agreed: (amount, percent, verdict) => `In favour: ${amount}, ${percent}% of those who took part, ${verdict}.`,
  above: (holds, share) => `${holds ? 'more' : 'not more'} than ${share}`,
  atLeast: (holds, share) => `${holds ? 'at least' : 'less than'} ${share}`,
  shares: { '1/2': 'half', '1/3': 'a third', '2/3': 'two thirds', '3/4': 'three quarters' },
  before: (lines, verdict) =>
    `Before the correction: ${lines.map(({ name, ballots }) => `${name} ${ballots}`).join(', ')}. ${verdict}.`,
  concerned: places => `Concerns: ${places.join(', ')}`,
}

/** The texts of a vote's result. */
export const t = bilingual(zh, en)
