import { bilingual } from '../../words/words'

const zh = {
  stages: { first: '信访', review: '信访复查', final: '信访复核' },
  noticeBy: (day: string): string => `尚未受理，应在${day}前书面告知是否受理。`,
  noNotice: '没有受理告知的记录。',
  accepted: (day: string, who: string): string => `${who}已于${day}受理。`,
  answerBy: (day: string): string => `应在${day}前书面答复。`,
  extendedBy: (days: number): string => `已延期${days}天。`,
  overdue: '已超过法定期限',
  leaderIs: (post: string): string => `包案领导：${post}`,
  otherReviewer: (who: string): string => `${who}（或其前身）参与过答复，须由其他单位办理。`,
  openOrigin: '查看原纠纷',
  openEarlier: '查看原信访',
  openReview: '查看复查（复核）进展',
  accept: '受理',
  sendNotice: '受理并告知信访人',
  nameLeader: '登记包案领导',
  leader: '包案领导的职务',
  leaderHint: '如“分管城建的副区长”。',
  save: '保存',
  link: '登记由哪件纠纷而来',
  findDispute: '按编号、内容或地址查找纠纷',
  linkHint: '只关联同一件事，不按人关联。仅用于统计，社区看不到。',
  dispute: '原纠纷',
  noDispute: '不是由纠纷而来',
  nothingFound: '没有找到这样的纠纷。',
  askReview: { first: '请求复查', review: '请求复核', final: '' },
  objection: '对答复有什么意见',
  objectionHint: '收到答复之日起30日内提出。由另一个单位在30日内书面答复。',
  sendReview: '提交请求',
  sheets: { acceptance: '受理告知书', extension: '延期办理告知书' },
  answers: { first: '信访处理意见书', review: '信访复查意见书', final: '信访复核意见书' },
  addressee: (name: string): string => `${name || '信访人'}：`,
  acceptanceText: (reported: string, due: string): string =>
    `您于${reported}提出的信访事项，本单位已经受理，将在${due}前办结并书面答复您。`,
  extensionText: (reported: string, days: number, due: string): string =>
    `您于${reported}提出的信访事项，经批准延长办理期限${days}日，将在${due}前办结并书面答复您。`,
  extensionReason: (reason: string): string => `延期理由：${reason}`,
  requestText: {
    first: (reported: string): string => `您于${reported}提出信访事项，投诉请求如下：`,
    review: (reported: string): string => `您于${reported}请求复查，请求如下：`,
    final: (reported: string): string => `您于${reported}请求复核，请求如下：`,
  },
  writeRequest: '（请承办人在此写明信访人的请求）',
  answerText: (finding: string): string => `该事项已经办结，结论为${finding}。事实、理由、处理意见及依据如下：`,
  rights: {
    first: '如不服本意见，可以自收到之日起30日内请求本单位的上一级机关、单位复查（《信访工作条例》第三十五条）。',
    review: '如不服本意见，可以自收到之日起30日内向本单位的上一级机关、单位请求复核（《信访工作条例》第三十六条）。',
    final: '对本意见不服，仍以同一事实和理由提出的，不再受理（《信访工作条例》第三十六条）。',
  },
  howToAsk: '可在本案页面提出，也可交区指导中心登记。',
  recipient: '签收人',
}

const en: typeof zh = {
  stages: { first: 'Petition', review: 'Review of a petition', final: 'Final review of a petition' },
  noticeBy: day => `Not accepted yet. The written notice is due by ${day}.`,
  noNotice: 'No notice of acceptance is on record.',
  accepted: (day, who) => `Accepted by ${who} on ${day}.`,
  answerBy: day => `The written answer is due by ${day}.`,
  extendedBy: days => `It was extended by ${days} ${days === 1 ? 'day' : 'days'}.`,
  overdue: 'The statutory date has passed',
  leaderIs: post => `Responsible leader: ${post}`,
  otherReviewer: who =>
    `${who}, or its predecessor, had a part in an earlier answer, so another department must handle this.`,
  openOrigin: 'Open the dispute',
  openEarlier: 'Open the earlier petition',
  openReview: 'Open the review',
  accept: 'Accept',
  sendNotice: 'Accept and tell the petitioner',
  nameLeader: 'Name the leader',
  leader: 'Post of the responsible leader',
  leaderHint: 'For example, “Deputy head for construction”.',
  save: 'Save',
  link: 'Link to a dispute',
  findDispute: 'Find the dispute by number, words or address',
  linkHint: 'Link the same matter, never just the same person. It is only counted; the community does not see it.',
  dispute: 'Dispute',
  noDispute: 'It did not arise from a dispute',
  nothingFound: 'No such dispute was found.',
  askReview: { first: 'Ask for a review', review: 'Ask for a final review', final: '' },
  objection: 'What is wrong with the answer?',
  objectionHint: 'Ask within 30 days of getting the answer. Another department answers within 30 days.',
  sendReview: 'Send the request',
  sheets: { acceptance: 'Notice of acceptance', extension: 'Notice of extension' },
  answers: { first: 'Answer to a petition', review: 'Answer on review', final: 'Answer on final review' },
  addressee: name => `To ${name || 'the petitioner'}:`,
  acceptanceText: (reported, due) =>
    `We have accepted your petition of ${reported}, and will answer it in writing by ${due}.`,
  extensionText: (reported, days, due) =>
    `A ${days}-day extension has been approved for your petition of ${reported}. We will answer it in writing by ${due}.`,
  extensionReason: reason => `Reason: ${reason}`,
  requestText: {
    first: reported => `In your petition of ${reported}, you made this request:`,
    review: reported => `On ${reported} you asked for a review, with this request:`,
    final: reported => `On ${reported} you asked for a final review, with this request:`,
  },
  writeRequest: '(The handler writes the petitioner’s request here.)',
  answerText: finding =>
    `We have examined it. Conclusion: ${finding}. The facts, reasons, decision and legal basis follow.`,
  rights: {
    first:
      'If you disagree, you may ask the next higher authority for a review within 30 days of getting this answer (Regulations on Petition Work, article 35).',
    review:
      'If you disagree, you may ask the next higher authority for a final review within 30 days of getting this answer (Regulations on Petition Work, article 36).',
    final:
      'A further petition on the same facts and grounds will not be accepted (Regulations on Petition Work, article 36).',
  },
  howToAsk: 'Ask on the page of this case, or through the guidance centre.',
  recipient: 'Received by',
}

/** The texts of a petition and its papers. */
export const t = bilingual(zh, en)
