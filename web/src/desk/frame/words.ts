import { bilingual } from '../../words/words'

const zh = {
  desks: {
    triage: '分类', orders: '工单', approvals: '审批', visits: '回访', checks: '核查', reporting: '上报', archive: '归档', conference: '联席会议',
    window: '一口受理', community: '社区生活', organisation: '组织', announcements: '通知', decisions: '议事', people: '居民', imports: '导入', calls: '来电登记', papers: '纸质选票', handed_over: '交接', grids: '网格', operations: '运行', accounts: '账号', reference: '基础数据', report: '周报', cockpit: '驾驶舱', search: '查找',
  },
  desk: '工作台',
  keys: '快捷键',
  keyNames: { arrowdown: '↓', arrowup: '↑', enter: 'Enter', escape: 'Esc', ctrl: 'Ctrl' } as Record<string, string>,
  help: '显示快捷键',
  late: (n: number): string => (n ? `${n}件已超时` : ''),
}

const en: typeof zh = {
  desks: {
    triage: 'Triage', orders: 'Orders', approvals: 'Approvals', visits: 'Visits', checks: 'Checks', reporting: 'Report', archive: 'Archive', conference: 'Conference',
    window: 'Window', community: 'Community', organisation: 'Organisation', announcements: 'Announce', decisions: 'Decisions', people: 'Residents', imports: 'Imports', calls: 'Calls', papers: 'Paper ballots', handed_over: 'Handed over', grids: 'Grids', operations: 'Operation', accounts: 'Accounts', reference: 'Reference data', report: 'Weekly report', cockpit: 'Cockpit', search: 'Search',
  },
  desk: 'Desk',
  keys: 'Keys',
  keyNames: { arrowdown: '↓', arrowup: '↑', enter: 'Enter', escape: 'Esc', ctrl: 'Ctrl' },
  help: 'Show the keys',
  late: n => (n ? `${n} overdue` : ''),
}

/** The texts that surround every desk. */
export const t = bilingual(zh, en)
