import { bilingual } from '../../words/words'

const zh = {
  title: '驾驶舱',
  dangers: (n: number): string => `险情${n}件`,
  possibleDanger: '待核实',
  noRescuer: '还没有派出救援',
  rescueUnsigned: (department: string): string => `${department}未签收`,
  rescuing: (department: string): string => `${department}处置中`,
  lastSevenDays: '近7天',
  households: (name: string, cases: number, homes: number): string => `${name}：${cases}件，涉及${homes}户`,
  incidents: '突发事件',
  wallTitle: '全区办事',
  wall: '大屏',
  asOf: (when: string): string => `截至${when}`,
  stale: (when: string): string => `连接中断，这是${when}的数字`,
  steps: '六步现状',
  step: (n: number): string => ['上报', '分类', '处置', '反馈', '结案', '归档'][n - 1] ?? '',
  stepIs: (n: number): string =>
    ['待分类、待补充', '待签收', '处置中', '待核查、回访', '待归档', '已归档'][n - 1] ?? '',
  dot: (n: number): string => (n === 1 ? '一个点是一件事，红点已超期' : `一个点是${n}件事，红点已超期`),
  reached: (n: string): string => `累计${n}`,
  late: '已超期',
  today: '今天到期',
  lateOf: (n: string): string => `超期${n}`,
  open: '在办',
  communities: '各社区',
  departments: '各部门',
  grids: '各网格',
  gridsHow: '颜色越深，在办越多；数字是超期件数',
  mapOf: (open: string, late: string): string =>
    `各网格的地图：在办${open}件，其中超期${late}件。旁边的表格有每个网格的数字。`,
  mapHow: '颜色越深，在办越多；数字是在办件数，红色是超期件数',
  invented: '边界是虚构的',
  grid: '网格',
  community: '社区',
  busiest: '在办最多的社区',
  completion: '办结率',
  completionHow: '办结率：网格员上报的案件中已结案的比例',
  onTime: '按期办结率',
  rank: '名次',
  few: '件数少',
  fewHow: (n: number): string => `不足${n}件的比率不可靠，不排名。`,
  group: '单位',
  ratesHow: (first: string, last: string): string =>
    `两项比率算的是${first}至${last}上报的案件，与公开数据一致；在办、超期算的是现在。`,
  showAll: (n: number): string => `显示全部${n}个`,
  showFewer: '收起',
  moved: '最新进展',
  months: '按月',
  days: '近30天',
  month: '月份',
  day: '日期',
  reported: '上报',
  headline: '网格员上报',
  headlineClosed: '其中已结案',
  asTable: '看表格',
  mostInADay: (n: string): string => `最多一天${n}件`,
  unsorted: '未分类',

  formulas: {
    step: (n: number, reached: string): string =>
      n === 6
        ? '所有已归档的案件。'
        : `现在停在这一步的案件，不含并案、不予受理和撤销的。到过这一步的共${reached}件：这一步和后面各步加起来。`,
    open: '现在没有结案的案件，不含并案、不予受理和撤销的。部门一栏只算现在由该部门办理的。',
    late: '在办案件中，现在这一步的时限已经过了的。',
    today: '在办案件中，现在这一步的时限在今天24时前到期、还没有过的。',
    reported: '这段时间上报的全部案件，包括矛盾纠纷、信访和当场解决的，不含并案和撤销的。',
    completion: '办结率＝网格员上报并已结案的案件÷网格员上报的案件。不含矛盾纠纷、信访和当场解决的。',
    on_time: '按期办结率＝按期答复的案件÷应当答复的案件。应当答复的，是答复已被认可的和已经超期的。',
  },
}

const en: typeof zh = {
  title: 'Cockpit',
  dangers: n => `Dangers to life: ${n}`,
  possibleDanger: 'Possible',
  noRescuer: 'no rescuer yet',
  rescueUnsigned: department => `${department} has not signed`,
  rescuing: department => `with ${department}`,
  lastSevenDays: 'Last 7 days',
  households: (name, cases, homes) => `${name}: cases ${cases}, households ${homes}`,
  incidents: 'Incidents',
  wallTitle: 'The district today',
  wall: 'Wall display',
  asOf: when => `As of ${when}`,
  stale: when => `No connection. As of ${when}`,
  steps: 'The six steps now',
  step: n => ['Report', 'Classify', 'Handle', 'Answer', 'Close', 'Archive'][n - 1] ?? '',
  stepIs: n =>
    ['to classify or clarify', 'to be signed', 'in progress', 'to be checked', 'to be archived', 'archived'][n - 1] ??
    '',
  dot: n => (n === 1 ? 'One dot is one case; red is overdue' : `One dot is ${n} cases; red is overdue`),
  reached: n => `${n} in all`,
  late: 'Overdue',
  today: 'Due today',
  lateOf: n => `${n} overdue`,
  open: 'Open',
  communities: 'Communities',
  departments: 'Departments',
  grids: 'Grids',
  gridsHow: 'Darker means more open cases; a number is what is overdue',
  mapOf: (open, late) =>
    `Map of the grids: ${open} open cases, ${late} of them overdue. The table beside it has the numbers of each grid.`,
  mapHow: 'Darker means more open cases; a number is what is open, a red one what is overdue',
  invented: 'The outlines are invented',
  grid: 'Grid',
  community: 'Community',
  busiest: 'Communities with the most open cases',
  completion: 'Closed',
  completionHow: 'Closed: of the cases that grid workers reported',
  onTime: 'Answered in time',
  rank: 'Rank',
  few: 'few',
  fewHow: n => `A rate of fewer than ${n} cases says little, so it has no rank.`,
  group: 'Unit',
  ratesHow: (first, last) =>
    `Both rates count cases reported from ${first} to ${last}, as in the public figures. Open and overdue count now.`,
  showAll: n => `Show all ${n}`,
  showFewer: 'Show fewer',
  moved: 'Latest steps',
  months: 'By month',
  days: 'The last 30 days',
  month: 'Month',
  day: 'Day',
  reported: 'Reported',
  headline: 'By grid workers',
  headlineClosed: 'Of these, closed',
  asTable: 'As a table',
  mostInADay: n => `at most ${n} a day`,
  unsorted: 'Not classified',

  formulas: {
    step: (n, reached) =>
      n === 6
        ? 'All archived cases.'
        : `Cases that stand at this step now, without those merged, refused or cancelled. ${reached} have come as far: those at this step and at all later ones.`,
    open: 'Cases that are not closed, without those merged, refused or cancelled. A department has those that are with it now.',
    late: 'Open cases whose present step is past its time limit.',
    today: 'Open cases whose present step is due later today.',
    reported:
      'All cases reported in this time, disputes, petitions and matters settled on the spot included, without those merged or cancelled.',
    completion:
      'Cases that grid workers reported and that are closed ÷ all that they reported. Disputes, petitions and matters settled on the spot are counted apart.',
    on_time:
      'Cases answered in time ÷ cases whose answer was due: those with an accepted answer, and those that are overdue.',
  },
}

/** The texts of the cockpit. Loaded lazily. */
export const t = bilingual(zh, en)
