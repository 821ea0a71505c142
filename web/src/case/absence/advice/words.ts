import { bilingual } from '../../../words/words'

const zh = {
  byPart: {
    reporter: '案件照常办理，不必等上报人答复。到回访时可以直接按“联系不上”结案。',
    applicant: '由承办单位决定是继续审批，还是终止办理。',
    party: '由调解单位决定是继续调解，还是终止办理。',
    petitioner: '由承办单位决定是继续答复，还是终止办理。',
    mediator: '请另行指定调解员。',
  } as Record<string, string>,
  atWindow: '这件申请还没有转交承办单位。由窗口决定是终止办理，还是继续转交。',
  deadParty: '不能以去世者的名义达成协议。请把继承人登记为当事人，或者终止办理。',
  closeUnrated: '不必回访本人，可以直接按“联系不上”结案。',
  ifWrong: '如果登记有误，请社区服务中心更正居民信息，这条提示会随之消失。',
  knowing: '我已知情，仍作出这个结论',
}
const en: typeof zh = {
  byPart: {
    reporter: 'The case goes on without their answers. At the return visit, close it as “cannot be reached”.',
    applicant: 'The department decides whether to go on or to discontinue the application.',
    party: 'The mediating unit decides whether to go on or to discontinue the mediation.',
    petitioner: 'The department decides whether to answer or to discontinue the petition.',
    mediator: 'Please name another mediator.',
  },
  atWindow: 'No department has this application yet. The window decides whether to discontinue it or pass it on.',
  deadParty: 'No agreement can be made in their name. Name the heirs as parties, or discontinue the mediation.',
  closeUnrated: 'No return visit to this person is needed. You can close the case as “cannot be reached”.',
  ifWrong: 'If the register is wrong, ask the service centre to correct it. This notice then disappears.',
  knowing: 'I know this, and my conclusion stands',
}

/** What staff can do about a person of a case who has died or left. */
export const t = bilingual(zh, en)
