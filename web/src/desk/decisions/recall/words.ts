import { bilingual } from '../../../words/words'

const zh = {
  member: '要求罢免的成员',
  choose: '请选择',
  other: '不是在桥头选出的成员',
  name: '姓名',
  otherHow: '罢免通过后，须请运维人员终止其账号的居委会权限。',
  electedBy: '该成员当时由谁选出',
  forms: { adults: '全体选民', households: '每户代表', representatives: '居民代表' },
  asElected: (form: string): string => `该成员由${form}选出，罢免也由${form}投票。通过并确认结果后，其职务自动终止。`,
  titleFor: (name: string): string => `罢免居民委员会成员${name}`,
  text: '罢免理由和本人的申辩意见',
  textHow: '会公开。被提出罢免的成员有权申辩。',
  day: '投票日',
  isDemanded: '已核对书面联名：十分之一以上的选民或户的代表，或者三分之一以上的居民代表',
  standAside: '被提出罢免的成员不得经办本次投票，请由其他成员办理。居委会30天内未发布公告的，改由区指导中心主持。',
  districtLeads: (day: string): string => `自${day}起，这次罢免由区指导中心主持。`,
  begin: '发起罢免并公布名册',
}

const en: typeof zh = {
  member: 'Member to be recalled',
  choose: 'Choose',
  other: 'A member who was not elected in Qiaotou',
  name: 'Name',
  otherHow: 'If the recall passes, ask the operator to end the committee’s rights in their account.',
  electedBy: 'Who elected this member',
  forms: { adults: 'All electors', households: 'One for each household', representatives: 'The representatives' },
  asElected: form =>
    `Who votes, as in this member’s election: ${form.toLowerCase()}. If the recall passes, certifying it ends the post.`,
  titleFor: name => `Recall of committee member ${name}`,
  text: 'Reasons for the recall, and the member’s defence',
  textHow: 'This is published. The member has the right to answer.',
  day: 'Day of voting',
  isDemanded:
    'I have checked the signed demand: a tenth of the electors or households, or a third of the representatives',
  standAside:
    'The member concerned must leave the running of this vote to the others. If the committee gives no notice within 30 days, the district takes over.',
  districtLeads: day => `The district has led this recall since ${day}.`,
  begin: 'Start the recall and publish the roll',
}

export const t = bilingual(zh, en)
