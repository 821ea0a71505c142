import { bilingual } from '../../words/words'

const zh = {
  title: '督办',
  views: { supervised: '督办中', petitions: '信访', offered: '待签收' },
  overdueCases: '全部超期案件',
  nothing: {
    offered: '工单都已签收。',
    petitions: '没有在办的信访。',
    supervised: '没有督办中的案件。打开任一未结的案件，点“督办”。',
  },
  ofSupervision: (left: string): string => `督办期限：${left}`,
  ofCompletion: (left: string): string => `办结期限：${left}`,
  atCentre: '待中心派遣',
  unsigned: '未签收',
  urged: '已催办',
  answered: '已反馈',
  export: '导出 Excel',
  supervisedList: '督办清单',
  columns: ['编号', '内容', '承办单位', '状态', '批示领导', '督办要求', '督办期限', '最新进展'],
}

const en: typeof zh = {
  title: 'Supervision',
  views: { supervised: 'Under supervision', petitions: 'Petitions', offered: 'Not signed' },
  overdueCases: 'All overdue cases',
  nothing: {
    offered: 'All orders are signed.',
    petitions: 'No petition is open.',
    supervised: 'No case is under supervision. Open any case that is not closed, and choose Supervise.',
  },
  ofSupervision: left => `Supervision: ${left}`,
  ofCompletion: left => `To complete: ${left}`,
  atCentre: 'At the centre',
  unsigned: 'Not signed',
  urged: 'Urged',
  answered: 'Answered',
  export: 'Export to Excel',
  supervisedList: 'Under supervision',
  columns: [
    'Number',
    'Report',
    'Department',
    'State',
    'On the instruction of',
    'Instruction',
    'Due',
    'Latest progress',
  ],
}

/** The texts of the lists of supervised cases. */
export const t = bilingual(zh, en)
