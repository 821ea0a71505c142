import { bilingual } from '../../words/words'

type Labels = Record<string, string>

const zhParts: Labels = {
  reporter: '上报人',
  applicant: '申请人',
  party: '有当事人',
  petitioner: '信访人',
  mediator: '调解员',
}
const zhCauses: Labels = {
  deceased: '已去世',
  moved_away: '已迁出本区',
  deleted: '已删除个人信息',
  left_post: '已不在原岗位',
  returned: '的去世或迁出记录已不再有效',
}
const zh = {
  describe: (part: string, cause: string): string => `${zhParts[part]}${zhCauses[cause]}`,
  marks: zhCauses,
  decidedKnowing: '已知当事人去世或离开',
  alarmNews: {
    seen_well: '已报平安，请核实后办结',
    away: '已报外出，请核实后办结',
    watch_ended: '守望已结束，居民是否平安仍未确认',
    missed_again: '居民又一次没有报平安，请立即上门',
    sign_retracted: '报平安的记录已撤回，请继续上门核实',
  } as Labels,
  alarmNewsBy: { person: '本人报告', neighbour: '邻居报告', relative: '亲属报告', staff: '工作人员报告' } as Labels,
  movedWith: { building: '随楼栋划转', applicant: '申请人搬家' } as Labels,
}

const enParts: Labels = {
  reporter: 'The reporter',
  applicant: 'The applicant',
  party: 'A party',
  petitioner: 'The petitioner',
  mediator: 'The mediator',
}
const enCauses: Labels = {
  deceased: 'has died',
  moved_away: 'has left the district',
  deleted: 'has had their data deleted',
  left_post: 'no longer has that post',
  returned: 'is no longer on record as dead or gone',
}
const en: typeof zh = {
  describe: (part, cause) => `${enParts[part]} ${enCauses[cause]}`,
  marks: enCauses,
  decidedKnowing: 'Decided knowing that the person had died or left',
  alarmNews: {
    seen_well: 'Reported well. Make sure, then hand in the result',
    away: 'Reported away. Make sure, then hand in the result',
    watch_ended: 'The watch has ended without a sign of life',
    missed_again: 'Another check-in was missed. Please go there now',
    sign_retracted: 'The sign of life was taken back. Please go and check',
  },
  alarmNewsBy: {
    person: 'Said by the person',
    neighbour: 'Said by a neighbour',
    relative: 'Said by a relative',
    staff: 'Said by staff',
  },
  movedWith: { building: 'With its building', applicant: 'The applicant has moved' },
}

/** The texts about the persons of a case who have died or left. */
export const t = bilingual(zh, en)
