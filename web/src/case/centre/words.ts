import { bilingual } from '../../words/words'

const zh = {
  reports: (n: number): string => `已并入${n}件上报`,
  through: (number: string): string => `随${number}并入`,
  unlisted: (n: number): string => `其中${n}件保密或不在您的查看范围内，不在此列出。`,
  unfold: '展开并查找',
  fold: '收起',
  find: '按内容、地点或编号查找',
  notFound: '没有找到，请换个说法。',
  unlike: '社区或类别与主案不同',
  takeOut: '撤销并案',
  selectAll: '全选',
  selectNone: '取消选择',
  select: (number: string): string => `选择${number}`,
  oneReason: '撤销理由',
  severalHow: '所选上报回到待分类；此前并入它们的上报随它们一起移出。',
  takeOutSeveral: (n: number): string => `撤销所选${n}件的并案`,
  takesAlong: (n: number): string => `此前并入这一件的${n}件上报会随它一起移出。`,
  recordedInDanger: '仅用于处置这次危险，每次查看都有记录。',
  noNumber: '没有上报人的电话，请按案件里的地点查找。',
  centreRings: '这是保密件。需要联系上报人时，请致电区指导中心。',
  designates: '本案已被退回两次。改派后，新单位即为指定主办，不能再退回。',
  designated: '指定主办，不能退回。',
  youAreDesignated: '本工单已指定主办，不能退回。请签收办理；确有困难，请致电区指导中心。',
  ringToAsk: '这件事是代为登记的，对方可能看不到问题，请打电话问。查看电话会留下记录。',
  ringSharedPhone:
    '上报人的手机号可能有几人共用，本人未必看得到问题，请打电话问。先确认是本人且方便说话；别人接听时，不要提这件事。查看电话会留下记录。',
  nobodyToAsk: '对方没有留电话。调度员可以不再等待答复；到期后也会自动回到待分类。',
  onlySuggested: '改派给谁由区指导中心决定，建议仅供参考。建议有误的，请致电区指导中心。',
}

const en: typeof zh = {
  reports: n => (n === 1 ? '1 merged report' : `${n} merged reports`),
  through: number => `came with ${number}`,
  unlisted: n => `Not listed, because confidential or not yours to read: ${n}`,
  unfold: 'Show and search them',
  fold: 'Hide them',
  find: 'Words, place or number',
  notFound: 'Nothing found. Try other words.',
  unlike: 'Another community or category',
  takeOut: 'Undo the merge',
  selectAll: 'Select all listed',
  selectNone: 'Clear the selection',
  select: number => `Select ${number}`,
  oneReason: 'Reason',
  severalHow: 'The selected reports go back to triage, along with any that were merged into them.',
  takeOutSeveral: n => `Undo the merge of the ${n} selected`,
  takesAlong: n =>
    n === 1 ? 'The report merged into this one goes with it.' : `The ${n} reports merged into this one go with it.`,
  recordedInDanger: 'For this danger only. Every look-up is recorded.',
  noNumber: 'There is no number for this reporter. The case says where to look.',
  centreRings: 'This report is confidential. To reach the reporter, call the guidance centre.',
  designates:
    'This case has been returned twice. The next department becomes the designated lead and cannot return it.',
  designated: 'Designated lead: it cannot return the order.',
  youAreDesignated: 'The lead is designated, so this order cannot be returned. Handle it, or call the guidance centre.',
  ringToAsk: 'Staff took this report, so the caller may not see the question. Ring them; the look-up is recorded.',
  ringSharedPhone:
    'The reporter may share a phone and not see the question. Ring, and make sure that it is they and that they can talk; say nothing to anybody else. The look-up is recorded.',
  nobodyToAsk:
    'They left no number. A dispatcher can stop waiting; otherwise the case returns to triage when the time is up.',
  onlySuggested: 'The guidance centre decides who gets the case. If your suggestion was wrong, call the centre.',
}

/** The texts of what the guidance centre decides about a case: merges, dangers, the designated lead. */
export const t = bilingual(zh, en)
