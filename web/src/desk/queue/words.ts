import { bilingual } from '../../words/words'

const zh = {
  stopped: '时限暂停',
  count: (n: number, more: boolean): string => (more ? `前${n}件` : `${n}件`),
  lateCount: (n: number): string => `${n}件超期`,
  pick: (title: string): string => `选择：${title}`,
  pickAll: '全选',
  picked: (n: number): string => `已选${n}件`,
  next: '下一件',
  previous: '上一件',
  pickIt: '选择或取消选择',
  category: '类别',
}

const en: typeof zh = {
  stopped: 'clock stopped',
  count: (n, more) => (more ? `First ${n}` : n === 1 ? '1 item' : `${n} items`),
  lateCount: n => `${n} overdue`,
  pick: title => `Select: ${title}`,
  pickAll: 'Select all',
  picked: n => `${n} selected`,
  next: 'Next',
  previous: 'Previous',
  pickIt: 'Select or unselect',
  category: 'Category',
}

/** The texts that the lists of all desks share. */
export const t = bilingual(zh, en)
