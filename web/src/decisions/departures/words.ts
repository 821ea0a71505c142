import type { Departure } from '../../api/types'
import { bilingual } from '../../words/words'

const zh = {
  departures: { died: '已去世', moved: '住在其他社区', moved_away: '不在本区居住', deleted: '个人信息已删除' },
  marked: (name: string, departure?: Departure | null): string =>
    departure ? `${name}【${zh.departures[departure]}】` : name,
  marksHow:
    '【】内是名册编制后居民档案的变动，不改变选民人数。有标注的人或委托已失效的，不得由他人代领选票；本人到场的，核对身份后照常发票，标注有误的请告知服务中心。',
  lapsed: '委托已失效',
  vacated: '当选后未就职，名额空缺',
  causes: { withdrew: '已退出', died: '已去世', left: '已不在本社区', relative: '近亲属回避' },
  title: '已去世或迁出的人员',
  namedAs: { candidate: '候选人', winner: '当选人', giver: '委托人', holder: '受委托人', presiding: '选举委员会成员' },
  advice: {
    candidate:
      '如不再参选，请登记候选人退出。居委会选举开始投票后，选举委员会只能登记已去世的人，其他人由区指导中心登记。',
    winner: '请报区指导中心。已去世的不能就职，名额空缺。',
    giver: '这份委托不能再使用，请撤回委托。',
    holder: '请撤回委托。委托人可以亲自投票，或在投票开始前另行委托。',
    presiding: '如不再任职，请由主任或区指导中心登记退出。',
  },
  representatives: '名册中有成员已去世或迁出，仍计入应到人数。不再任职的，请移出名册。',
  assembly: '有成员已去世或迁出，仍计入应到人数。请先将其移出居民代表名册，再更正应到人数。',
  supervisors: '已去世或迁出的居务监督委员会成员',
  replaceSupervisors: '请由居民会议另行推选，再登记新的名单。',
}

const en: typeof zh = {
  departures: {
    died: 'Has died',
    moved: 'Lives in another community',
    moved_away: 'Lives outside the district',
    deleted: 'Data deleted',
  },
  marked: (name, departure) => (departure ? `${name} [${en.departures[departure]}]` : name),
  marksHow:
    'Brackets show changes in the register since the roll was compiled; the number of electors stays the same. Nobody collects a paper for a marked person or on a lapsed mandate. Whoever comes in person and is identified gets one as usual. Report a wrong mark to the service centre.',
  lapsed: 'Mandate lapsed',
  vacated: 'Elected, but the seat stays empty',
  causes: {
    withdrew: 'Has withdrawn',
    died: 'Has died',
    left: 'No longer in the community',
    relative: 'Gives way to a close relative',
  },
  title: 'People who have died or left',
  namedAs: {
    candidate: 'Candidate',
    winner: 'Elected',
    giver: 'Gave a mandate',
    holder: 'Holds a mandate',
    presiding: 'Election committee',
  },
  advice: {
    candidate:
      'If they no longer stand, record their withdrawal. Once voting for a committee has opened, its election committee records only the dead, and the district the others.',
    winner: 'Tell the district. The seat of somebody who has died stays empty.',
    giver: 'The mandate can no longer be used. Please revoke it.',
    holder: 'Please revoke the mandate. Its giver can vote in person, or name another proxy before voting begins.',
    presiding: 'If they no longer serve, the chair or the district records that they have left.',
  },
  representatives:
    'Some members have died or left, and still count as entitled to attend. Remove those who no longer serve.',
  assembly:
    'Some members have died or left, and still count as entitled to attend. Remove them from the register of representatives, then correct the number entitled.',
  supervisors: 'Supervisors who have died or left',
  replaceSupervisors: 'Have an assembly choose others, then record the new list.',
}

export const t = bilingual(zh, en)
