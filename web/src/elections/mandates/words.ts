import { bilingual } from '../../words/words'

const zh = {
  mandates: '委托投票',
  mandate: (giver: string, holder: string): string => `${giver}委托${holder}`,
  noMandates: '还没有委托。',
  mandateHow: '凭书面委托书登记。每人最多接受三份委托，候选人不能接受委托。双方姓名会公布。',
  onlineStart: (at: string): string => `${at}（网上投票开始）`,
  votingStart: (at: string): string => `${at}（投票开始）`,
  recordBy: (start: string): string => `委托须在${start}前登记。`,
  closedAt: (start: string): string => `委托登记已于${start}截止。`,
  lateUntil: (at: string): string =>
    `网上选票被销毁的人，可在${at}（现场投票开始）前登记委托。其他人的委托登记已经截止。`,
  deadlineInNotice: '委托须在投票开始前登记，具体时间见公告。有网上投票的，以网上投票开始的时间为准。',
  notCarriedOver: '上一轮的委托不再有效，须重新办理。',
  whereToVote: '受托人须到委托人所在的投票站（票箱），在委托人那一行签名领票。',
  sides: { giver: '委托人', holder: '受托人' },
  isCandidate: (name: string): string => `${name}是候选人，不能接受委托。请另选受托人。`,
  pickAgain: '重选',
  pickBoth: '请先查找并选定委托人和受托人。',
  scan: '委托书扫描件（可不选）',
  give: '登记委托',
  printMandate: '打印委托书',
  mandateForm: '委托投票书',
  mandateText: (title: string): string => `本人不能参加“${title}”的投票，现委托下列选民代为投票。`,
  mandateColumns: ['姓名', '住址', '签名和日期'],
  mandateRules:
    '请交给选举的组织者或社区服务中心。每人最多接受三份委托，候选人不能接受委托。双方姓名会公布。受托人投票之前，委托可以撤回。',
  ofOwners: {
    mandateHow:
      '凭业主签名的委托书登记，并核对身份。受托人可以是其他业主或本社区的成年居民，每人最多接受三份委托。双方姓名会公布。',
    sides: { giver: '委托人（业主）', holder: '受托人' },
    mandateText: (title: string): string =>
      `根据《物业管理条例》第十二条，本人委托下列受托人参加“${title}”的表决，代为行使本人名下房屋的投票权。本委托仅限本次表决。`,
    mandateRules:
      '请交给居委会或社区服务中心。每人最多接受三份委托，双方姓名会公布。受托人投票之前，本人或共有人可以撤回委托。',
  },
  revoke: '撤回委托：查找委托人',
  reallyRevoke: (name: string): string => `撤回${name}的委托？`,
}

const en: typeof zh = {
  mandates: 'Mandates',
  mandate: (giver, holder) => `${holder} votes for ${giver}`,
  noMandates: 'No mandates yet.',
  mandateHow: 'Record a written mandate. An elector holds at most three, a candidate none. Both names are published.',
  onlineStart: at => `${at}, the start of online voting`,
  votingStart: at => `${at}, the start of voting`,
  recordBy: start => `Mandates must be recorded before ${start}.`,
  closedAt: start => `The time for recording mandates ended on ${start}.`,
  lateUntil: at =>
    `Those whose online ballots were destroyed can give a mandate until the polls open on ${at}. Nobody else can.`,
  deadlineInNotice:
    'Mandates must be recorded before any voting begins, online voting included. The notice gives the time.',
  notCarriedOver: 'Mandates from the last round do not carry over, and must be given again.',
  whereToVote: 'The proxy votes at the absent elector’s ballot box, and signs on that elector’s line.',
  sides: { giver: 'Elector who is away', holder: 'Elector who votes instead' },
  isCandidate: name => `${name} is a candidate, and cannot hold a mandate. Choose somebody else.`,
  pickAgain: 'Choose again',
  pickBoth: 'Find and choose both electors first.',
  scan: 'Scan of the mandate (optional)',
  give: 'Record the mandate',
  printMandate: 'Print the form',
  mandateForm: 'Mandate to vote',
  mandateText: title => `I cannot vote in “${title}”, and ask the elector below to vote for me.`,
  mandateColumns: ['Name', 'Address', 'Signature and date'],
  mandateRules:
    'Hand this in to those who run the election, or at the service centre. An elector holds at most three mandates, a candidate none. Both names are published. A mandate can be revoked until it is used.',
  ofOwners: {
    mandateHow:
      'Record a mandate that the owner has signed, and check who brings it. The proxy is another owner or an adult of the community, and holds at most three. Both names are published.',
    sides: { giver: 'Owner', holder: 'Proxy' },
    mandateText: title =>
      `Under article 12 of the Property Management Regulations, I appoint the proxy below to vote for my property in “${title}”, and in no other vote.`,
    mandateRules:
      'Hand this in to the residents’ committee or at the service centre. A proxy holds at most three mandates. Both names are published. You or a co-owner can revoke the mandate until it is used.',
  },
  revoke: 'To revoke a mandate, find who gave it',
  reallyRevoke: name => `Revoke the mandate of ${name}?`,
}

/** The texts of proxy mandates. */
export const t = bilingual(zh, en)
