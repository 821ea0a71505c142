// The public site has the same texts in gateway/site/rates.py, and docs/reference/publication.md defines the figures.
import { bilingual } from '../../words/words'
import type { FigureName, RateName } from './kinds'

interface Texts {
  names: Record<FigureName, string>
  /** What a figure counts and leaves out. */
  definitions: Record<FigureName, string>
  /** Both counts of a rate. */
  counts: Record<RateName, (part: string, all: string) => string>
  noCases: string
  /** Why the completion rate is not compared with an earlier period's. */
  stillInProgress: string
  /** The rows that make a list add up to its total. */
  rest: Record<'community' | 'department' | 'category', string>
  others: (groups: number) => string
  district: string
  withoutGrid: (community: string) => string
  withoutCommunity: (street: string) => string
}

const zh: Texts = {
  names: {
    reported: '有效诉求',
    ordinary: '常规案件',
    headline: '网格员上报',
    households: '涉及户数',
    received: '收到上报',
    closed: '期间结案',
    open: '在办',
    late: '超期',
    today: '今天到期',
    completion: '网格员上报办结率',
    on_time: '按期办结率',
    overall_satisfaction: '满意率',
    resolution: '解决率',
    response: '响应率',
    rework: '重办率',
  },
  definitions: {
    reported: '这段时间上报的案件，不含并案和撤销的',
    ordinary: '有效诉求中，矛盾纠纷、信访和当场解决以外的案件',
    headline: '常规案件中由网格员上报的',
    households: '上报过的住户，连同并案的上报，每户只算一次',
    received: '这段时间的全部上报，含并案和撤销的',
    closed: '这段时间结案的案件，含更早上报的',
    open: '还没有结案的案件，不含并案、不予受理和撤销的',
    late: '在办案件中，当前这一步已过时限的',
    today: '在办案件中，当前这一步今天到期、还没有超期的',
    completion: '网格员上报并已结案的案件÷网格员上报的案件',
    on_time: '按期答复的案件÷应答复的案件（答复已被认可的和已过办结期限的）',
    overall_satisfaction: '评4分或5分的÷全部评价（回访，加上并案和并入事件的住户各自最近一次评价；说“没解决”算不满意）',
    resolution: '上报人说已解决的回访÷有效回访',
    response: '按期联系了上报人的案件÷派给承办单位的案件（还没有答复的按未联系计）',
    rework: '核查不通过或重新办理的案件÷答复过的案件',
  },
  counts: {
    completion: (part, all) => `网格员上报${all}件，其中结案${part}件`,
    on_time: (part, all) => `应答复${all}件，其中按期${part}件`,
    overall_satisfaction: (part, all) => `评价${all}次（含并案），满意${part}次`,
    resolution: (part, all) => `有效回访${all}次，其中已解决${part}次`,
    response: (part, all) => `派给承办单位${all}件，其中按期联系${part}件`,
    rework: (part, all) => `答复过${all}件，其中重办${part}件`,
  },
  noCases: '暂无数据',
  stillInProgress: '新案件还在办理',
  rest: { community: '不计入社区的', department: '不计入承办单位的', category: '未分类' },
  others: groups => `其余${groups}个`,
  district: '全区合计',
  withoutGrid: community => `${community}（未具体到网格）`,
  withoutCommunity: street => `${street}（未具体到${/[镇乡]$/.test(street) ? '村' : '社区'}）`,
}

const en: Texts = {
  names: {
    reported: 'Valid reports',
    ordinary: 'Ordinary cases',
    headline: 'Reported by grid workers',
    households: 'Households affected',
    received: 'Reports received',
    closed: 'Closed in the period',
    open: 'Open',
    late: 'Overdue',
    today: 'Due today',
    completion: 'Grid workers’ reports closed',
    on_time: 'Answered in time',
    overall_satisfaction: 'Satisfied',
    resolution: 'Solved',
    response: 'Reporter contacted in time',
    rework: 'Done again',
  },
  definitions: {
    reported: 'cases reported in the period, without merged and cancelled ones',
    ordinary: 'valid reports other than disputes, petitions and matters settled on the spot',
    headline: 'ordinary cases that grid workers reported',
    households: 'different homes that reported, those of merged reports included',
    received: 'all reports of the period, merged and cancelled ones included',
    closed: 'cases closed in the period, those reported earlier included',
    open: 'cases that are not closed, without those merged, refused or cancelled',
    late: 'open cases whose present step is past its time limit',
    today: 'open cases whose present step is due later today',
    completion: 'closed cases of grid workers ÷ all cases of grid workers',
    on_time: 'cases answered in time ÷ cases whose answer was accepted or whose due time has passed',
    overall_satisfaction:
      'scores of 4 or 5 ÷ all ratings: return visits, and the latest of each household that joined a case or an incident; “not fixed” is a bad one',
    resolution: 'return visits at which the reporter called it solved ÷ valid return visits',
    response: 'cases answered after contacting the reporter in time ÷ cases sent to a department',
    rework: 'cases that failed a check or were reopened ÷ answered cases',
  },
  counts: {
    completion: (part, all) => `${part} closed of ${all} from grid workers`,
    on_time: (part, all) => `${part} in time of ${all} due`,
    overall_satisfaction: (part, all) => `${part} satisfied of ${all}, merged included`,
    resolution: (part, all) => `${part} solved of ${all} asked`,
    response: (part, all) => `${part} contacted of ${all} sent to a department`,
    rework: (part, all) => `${part} done again of ${all} answered`,
  },
  noCases: 'no data yet',
  stillInProgress: 'new cases still open',
  rest: { community: 'For no community', department: 'For no department', category: 'Not classified' },
  others: groups => `${groups} more`,
  district: 'District total',
  withoutGrid: community => `${community} (no particular grid)`,
  withoutCommunity: street => `${street} (no particular community)`,
}

/** The name and the wording of each figure. */
export const figureWords = bilingual(zh, en)
