import { bilingual } from '../../words/words'

const zh = {
  title: '查找',
  find: '编号、内容或地址',
  findHow: '至少两个字，多个词用空格分开',
  state: '进展',
  category: '类别',
  street: '街道',
  community: '社区',
  since: '上报不早于',
  until: '上报早于',
  any: '全部',
  newest: '最新在前',
  oldest: '最早在前',
  order: '顺序',
  clear: '清除条件',
  nothing: '没有符合条件的结果。换个说法，或减少条件。',
  results: '查找结果',

  // Saved filters
  saved: '常用筛选',
  none: '把常用的条件存下来，下次一键打开。',
  save: '保存条件',
  name: '名称',
  nameHow: '查找的文字不会保存，因为其中可能有姓名。',
  remove: (name: string): string => `删除${name}`,

  next: '下一条',
  previous: '上一条',
  open: '打开',
  focus: '输入查找内容',
  openSaved: '打开常用筛选',

  // What colleagues have handed over
  handedOver: '交接给我的案件',
  noneHandedOver: '没有交接给您的案件。同事交接过来的，会列在这里，直到归档或再交给别人。',
  done: '已办理。',
}

const en: typeof zh = {
  title: 'Search',
  find: 'Number, words or address',
  findHow: 'At least two characters; several words with spaces between them',
  state: 'Progress',
  category: 'Category',
  street: 'Street office',
  community: 'Community',
  since: 'Reported from',
  until: 'Reported before',
  any: 'All',
  newest: 'Newest first',
  oldest: 'Oldest first',
  order: 'Order',
  clear: 'Clear all',
  nothing: 'Nothing matches. Try other words, or fewer conditions.',
  results: 'Results',

  saved: 'Saved filters',
  none: 'Save conditions that you use often, and open them with one key.',
  save: 'Save these conditions',
  name: 'Name',
  nameHow: 'The words that you search for are not saved, since they may name somebody.',
  remove: name => `Delete ${name}`,

  next: 'Next',
  previous: 'Previous',
  open: 'Open',
  focus: 'Type what to find',
  openSaved: 'Open a saved filter',

  handedOver: 'Cases handed over to me',
  noneHandedOver:
    'No case has been handed over to you. Those that colleagues hand over stay here until they are archived or handed on.',
  done: 'Done.',
}

/** The texts of the search. */
export const t = bilingual(zh, en)
