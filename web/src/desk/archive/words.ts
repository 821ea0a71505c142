import { bilingual } from '../../words/words'

const zh = {
  archive: (n: number): string => (n === 1 ? '归档' : `归档${n}件`),
  how: '案件封存后不能再改动。',
  reallyArchive: (n: number): string =>
    `归档${n === 1 ? '这个案件' : `这${n}件案件`}？归档后不能更正，也不能重新办理。`,
  archived: (n: number): string => `已归档${n}件`,
  refused: (n: number, why: string): string => `${n}件没有归档：${why}`,
  closures: {
    satisfied: '上报人满意',
    anonymous: '匿名上报，核查通过',
    conference: '联席会议决定不再办理',
    unreachable: '没有联系上上报人',
    self: '当场解决',
  } as Record<string, string>,
  closure: '结案方式',
  score: '评分',
}

const en: typeof zh = {
  archive: n => (n === 1 ? 'Archive' : `Archive ${n}`),
  how: 'Archiving seals the case, so that it cannot be changed any more.',
  reallyArchive: n =>
    `Archive ${n === 1 ? 'this case' : `these ${n} cases`}? An archived case cannot be corrected or reopened.`,
  archived: n => `${n} archived`,
  refused: (n, why) => `${n} not archived: ${why}`,
  closures: {
    satisfied: 'Reporter satisfied',
    anonymous: 'Anonymous, check passed',
    conference: 'Ended by the joint conference',
    unreachable: 'Reporter could not be reached',
    self: 'Settled on the spot',
  },
  closure: 'Closed because',
  score: 'Score',
}

/** The texts of archiving. */
export const t = bilingual(zh, en)
