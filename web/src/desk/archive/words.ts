import { bilingual } from '../../words/words'

const zh = {
  title: '归档',
  all: '可以归档，最早上报的在前',
  nothing: '没有可以归档的案件。结案后，上报人满意的立即可以归档，其余的15天后自动归档。',
  archive: (n: number): string => (n === 1 ? '归档' : `归档${n}件`),
  archiveIt: '归档',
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
  title: 'Archive',
  all: 'Ready to archive, oldest first',
  nothing:
    'Nothing to archive. Closed cases can be archived at once if the reporter is satisfied; the others archive themselves after 15 days.',
  archive: n => (n === 1 ? 'Archive' : `Archive ${n}`),
  archiveIt: 'Archive',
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

/** The texts of the archive's desk. */
export const t = bilingual(zh, en)
