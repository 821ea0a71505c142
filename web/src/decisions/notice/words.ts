import { bilingual } from '../../words/words'

const zh = {
  polls: (period: string): string => `现场投票：${period}`,
  online: (period: string): string => `网上投票：${period}`,
  minimum: (n: number): string => `网上选票不足${n}张的，为了保密，不拆看、全部销毁，并立即通知本人改投纸质选票。`,
  destroyed: (n: number): string =>
    `网上选票只有${n}张，已全部销毁，没有拆看。这些人仍在签到名册上，请用纸质选票重新投票。`,
  pollingPlace: '投票地点',
  whoVotesThere: '在此投票的人',
  everybody: '名册上的所有人',
  everybodyElse: '未列入其他票箱的人',
  andTheRest: '以及未列入其他票箱的人',
  estates: (names: string[]): string => names.join('；'),
  namedOnly: { polling_place: '另行通知的人', mobile: '已登记上门投票的人' },
  list: (names: string[]): string => names.join('、'),
  earliest: (at: string): string => `按公告期限，最早可在${at}开始投票。`,
  pollsOpen: '投票站开放',
  pollsClose: '投票截止',
  isOnline: '此前也可以用手机投票',
  onlineHow:
    '网上投票须比现场投票至少早两天结束。满十人的，他们不再领取纸质选票；不足十人的，网上选票销毁，改投纸质选票。',
  endsMandates: '网上投票一开始，委托登记随即截止。',
  onlineFrom: '网上投票开始',
  onlineUntil: '网上投票截止',
  noTimeOnline: '网上投票须在开始之后截止。请调整时间，或推迟现场投票。',
  reason: '更正的原因（会公开）',
}

const en: typeof zh = {
  polls: period => `Polls: ${period}`,
  online: period => `Online voting: ${period}`,
  minimum: n =>
    `If fewer than ${n} vote online, their ballots are destroyed unopened to keep them secret, and each is told at once to vote on paper.`,
  destroyed: n =>
    `Only ${n} voted online, so their ballots were destroyed unopened. They stay on the signing lists, and vote again on paper.`,
  pollingPlace: 'Polling place',
  whoVotesThere: 'Who votes there',
  everybody: 'Everybody on the roll',
  everybodyElse: 'Everybody who is on no other list',
  andTheRest: 'and everybody who is on no other list',
  estates: names => names.join('; '),
  namedOnly: { polling_place: 'Those who are told so', mobile: 'Those listed for a visit at home' },
  list: names => names.join(', '),
  earliest: at => `With the notice period, voting can begin on ${at} at the earliest.`,
  pollsOpen: 'Polls open',
  pollsClose: 'Polls close',
  isOnline: 'Allow voting by phone beforehand',
  onlineHow:
    'Online voting ends at least two days before the polls. If ten or more use it, they get no paper ballot; if fewer do, their ballots are destroyed and they vote on paper.',
  endsMandates: 'No more proxies can be recorded once online voting begins.',
  onlineFrom: 'Online voting begins',
  onlineUntil: 'Online voting ends',
  noTimeOnline: 'Online voting must end after it begins. Change its times, or open the polls later.',
  reason: 'Reason for the correction (published)',
}

/** The texts of the notice of a vote with ballot boxes. */
export const t = bilingual(zh, en)
