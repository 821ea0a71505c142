import { bilingual } from '../../words/words'

const zh = {
  states: {
    classified: '已受理',
    in_progress: '正在处理',
    suspended: '暂缓处理',
    answered: '已报完工，待核查',
    checked: '已处理，待回访',
    awaiting_conference: '正在协调',
    closed: '已结案',
    archived: '已结案',
  } as Record<string, string>,
  due: (at: string): string => `办理期限：${at}`,
  overdue: (at: string): string => `原定${at}前办完，已超期`,
}

const en: typeof zh = {
  states: {
    classified: 'Accepted',
    in_progress: 'Under way',
    suspended: 'On hold',
    answered: 'Reported as done, to be checked',
    checked: 'Done, awaiting the return visit',
    awaiting_conference: 'Being coordinated',
    closed: 'Closed',
    archived: 'Closed',
  },
  due: at => `Due by ${at}`,
  overdue: at => `Overdue since ${at}`,
}

/** How a case's progress is put to residents. A state without words here is not told. */
export const t = bilingual(zh, en)
