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
  movedWith: { building: 'With its building', applicant: 'The applicant has moved' },
}

/** The texts about the persons of a case who have died or left. */
export const t = bilingual(zh, en)
