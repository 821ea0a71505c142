import { bilingual } from '../../words/words'

const zh = {
  stopped: '时限暂停',
  limit: (n: string, unit: string): string =>
    `本类案件限${n}${{ h: '小时', wh: '个工作小时', wd: '个工作日', d: '日' }[unit] ?? unit}办结`,
  dueAt: (when: string): string => `${when}到期`,
  provisional: '节假日安排公布后可能调整',
  count: (n: number, more: boolean): string => (more ? `前${n}件` : `${n}件`),
  lateCount: (n: number): string => `${n}件超期`,
  pick: (title: string): string => `选择：${title}`,
  pickAll: '全选',
  picked: (n: number): string => `已选${n}件`,
  next: '下一件',
  previous: '上一件',
  pickIt: '选择或取消选择',
  allDone: '都办完了',
  place: '地点',
  reported: '上报',
  category: '类别',
  openCase: '打开案件',
  now: '现在可以做',

  // Filters
  filters: '筛选',
  street: '街道',
  everyStreet: '全部街道',
  everyCommunity: '全部社区',
  everyPlace: '全部网格',
  everyCategory: '全部类别',
  savedFilters: '常用筛选',
  saveAs: '存为常用筛选',
  filterNameHow: (most: number) => `最多${most}个字`,
  forget: (name: string): string => `删除常用筛选“${name}”`,
  noSaved: '还没有常用筛选。选好条件后起个名字保存，下次一点就到。',
  clear: '清除条件',
}

const en: typeof zh = {
  stopped: 'clock stopped',
  limit: (n, unit) =>
    `Limit for this category: ${n} ${{ h: 'hours', wh: 'working hours', wd: 'working days', d: 'days' }[unit] ?? unit}`.replace(
      /( 1 .*)s$/,
      '$1',
    ),
  dueAt: when => `Due ${when}`,
  provisional: 'May change once the holidays are published',
  count: (n, more) => (more ? `First ${n}` : n === 1 ? '1 item' : `${n} items`),
  lateCount: n => `${n} overdue`,
  pick: title => `Select: ${title}`,
  pickAll: 'Select all',
  picked: n => `${n} selected`,
  next: 'Next',
  previous: 'Previous',
  pickIt: 'Select or unselect',
  allDone: 'All done',
  place: 'Place',
  reported: 'Reported',
  category: 'Category',
  openCase: 'Open the case',
  now: 'What you can do now',

  filters: 'Filter',
  street: 'Street office',
  everyStreet: 'Every street office',
  everyCommunity: 'Every community',
  everyPlace: 'Every grid',
  everyCategory: 'Every category',
  savedFilters: 'Saved filters',
  saveAs: 'Save this filter',
  filterNameHow: most => `Up to ${most} characters`,
  forget: name => `Delete the saved filter “${name}”`,
  noSaved: 'No saved filters yet. Choose what to show and give it a name: next time it is one click.',
  clear: 'Clear',
}

/** The texts that the lists of all desks share. */
export const t = bilingual(zh, en)
