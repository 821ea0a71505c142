import { bilingual } from '../../words/words'

const zh = {
  number: (number: string): string => `编号 ${number}`,
  copyLink: '复制链接',
  copied: '链接已复制',
  print: '打印',

  // How long it may take
  timeLeft: '还剩',
  late: '已超期',
  due: (date: string, weekday: string, clock: string): string => `${date}${weekday} ${clock} 到期`,
  provisional: '该年节假日安排尚未公布，期限暂定',
  because: {
    reported: '上报后4个工作小时内分类。', awaiting_reporter: '请上报人在2个工作日内补充。', answered: '部门反馈后1个工作日内核查，紧急的4小时内。',
    checked: '核查通过后3个工作日内回访。', awaiting_conference: '等待联席会议研究。', initial: '按这一类别的时限。', extension: '已准予延期。', resume: '挂起结束后，接着算剩下的时间。',
    rework: '返工，时限为原来的一半。', reopening: '重新办理，时限从头算。',
  } as Record<string, string>,
  limit: (category: string, limit: string): string => `${category}的时限是${limit}。`,
  within: (n: string, unit: string): string => n + ({ h: '小时', wh: '个工作小时', wd: '个工作日', d: '天' }[unit] ?? unit),

  // What can be done
  mayNow: '现在可以做',
  waitsFor: (who: string): string => `现在由${who}办理。`,
  nothingLeft: '没有需要您做的。',
  recorded: '已办理',

  // The six steps
  course: '办理进度',
  ahead: ['', '4个工作小时内', '部门签收后', '部门办结后', '回访满意后', '结案15天内'],
  deeds: {
    mark_confidential: '设为保密', lift_confidentiality: '取消保密', redact: '写转办稿',
    report: '上报', settle_on_spot: '当场解决', 'resolution.certified': '决议交办', classify: '分类', ask_reporter: '请上报人补充', answer_question: '补充说明',
    confirm_danger: '确认危险', dismiss_danger: '排除危险',
    add_evidence: '补充佐证', support: '附议', correct_place: '更正地点', give_up: '逾期未补充', merge: '并案', split: '分件', refuse: '不予受理', withdraw: '撤回', 'work_order.offered': '派给部门',
    'work_order.returned': '部门退回', 'work_order.recalled': '收回', 'work_order.signed': '签收', 'work_order.extended': '准予延期', 'work_order.suspended': '挂起',
    'work_order.resumed': '恢复办理', 'work_order.completed': '办结反馈', pass_check: '核查通过', fail_check: '核查不通过', record_attempt: '回访未接通',
    record_satisfied: '回访满意', record_dissatisfied: '回访不满意', record_unreachable: '三次未联系上', reopen: '重新办理', archive: '归档', move: '随区划调整划转', remind: '催办',
    'resolution.adopted': '联席会议决议', 'resolution.declined': '联席会议不再办理',
  } as Record<string, string>,
  roles: {
    resident: '居民', grid_worker: '网格员', clerk: '服务中心', hotline: '热线', reporter: '上报人', dispatcher: '区指导中心', department: '部门', archivist: '档案员',
    inspector: '督查员', committee: '居委会', operator: '运维', rule: '自动', dispatch: '自动', governance: '议事会议', system: '自动',
  } as Record<string, string>,
  unused: '到达时已不影响办理',

  // What was seen
  stages: { before: '上报时', after: '处置后' } as Record<string, string>,
  noPictures: '没有照片',
  picture: (stage: string, n: number): string => `${stage}，第${n}张`,
  document: '打开文件',

  // Where
  place: '地点',
  position: '位置',
  category: '类别',
  reported: '上报',
  channels: { app: '手机', web: '网页', counter: '窗口', hotline: '热线', phone: '电话', door: '上门', meeting: '会议' } as Record<string, string>,
  anonymous: '匿名',
  supporters: (n: number): string => `另有${n}人附议`,
  question: '请上报人补充',
  noAnswer: '还没有回复',
  master: '查看主案',
  splitWith: '同一上报分出的案件',

  // Orders
  orders: '工单和时限',
  cycle: (n: number): string => `第${n}轮`,
  lead: '主办',
  coHandler: '协办',
  parts: { open: '待办', done: '已办', excused: '免办' } as Record<string, string>,
  result: '处置结果',
  deadlines: '时限',
  reasons: { initial: '首次', extension: '延期', resume: '恢复', rework: '返工', reopening: '重新办理' } as Record<string, string>,
  granted: (date: string): string => `${date}定下`,
  asks: { extension: (days: number): string => `申请延期${days}天`, suspension: (until: string): string => `申请挂起至${until}` },
  returned: '退回理由',

  // Among the staff
  notes: '内部备注',
  notesHow: '只有本案的工作人员能看到，上报人和部门看不到。',
  newNote: '新备注',
  addNote: '添加备注',
  writeFirst: '请先写备注。',
  handTo: '交接给',
  handOver: '交接',
  handedTo: (name: string): string => `交接给${name}`,
  left: '已离任人员',
  earlierHere: '同一地点以前的案件',
  earlierOfReporter: '同一上报人以前的案件',

  // The whole story
  story: '全部经过',

  // The seal
  seal: '封存',
  sealHow: '归档时，案件的文字、佐证和全部经过各算出一个承诺值，封存值由它们算出。任何改动都会使封存值不同。',
  sealed: (date: string, n: number): string => `${date}封存，共${n}份记录`,
  sealHolds: '已在本机重新计算，封存值相符。',
  sealDiffers: '重新计算的封存值不符，请联系档案员。',
  sealPublic: '封存值也在本区的公开数据中，任何人都可以用核对程序qiaotou-verify核对。',
}

const en: typeof zh = {
  number: number => `Number ${number}`,
  copyLink: 'Copy link',
  copied: 'Link copied',
  print: 'Print',

  timeLeft: 'Time left',
  late: 'Overdue',
  due: (date, weekday, clock) => `Due ${weekday} ${date}, ${clock}`,
  provisional: 'Provisional: the holidays of that year are not published yet',
  because: {
    reported: 'To be classified within 4 working hours of the report.', awaiting_reporter: 'The reporter has 2 working days to answer.', answered: 'To be checked within 1 working day of the answer, urgent ones within 4 hours.',
    checked: 'The return visit is due 3 working days after the check.', awaiting_conference: 'The joint conference will decide.', initial: 'The limit of this category.', extension: 'An extension was granted.', resume: 'After the suspension, the time that was left.',
    rework: 'Rework has half of the limit.', reopening: 'Reopened, with the whole limit.',
  },
  limit: (category, limit) => `The limit for ${category} is ${limit}.`,
  within: (n, unit) => `${n} ${{ h: 'hours', wh: 'working hours', wd: 'working days', d: 'days' }[unit] ?? unit}`,

  mayNow: 'What you can do now',
  waitsFor: who => `It is with: ${who}.`,
  nothingLeft: 'Nothing for you to do.',
  recorded: 'Done',

  course: 'Progress',
  ahead: ['', 'Within 4 working hours', 'Once a department signs', 'Once the work is done', 'Once the reporter is satisfied', 'Within 15 days of closing'],
  deeds: {
    mark_confidential: 'Marked confidential', lift_confidentiality: 'Mark lifted', redact: 'Version written',
    report: 'Reported', settle_on_spot: 'Settled on the spot', 'resolution.certified': 'Assigned by a resolution', classify: 'Classified', ask_reporter: 'Reporter asked', answer_question: 'Reporter answered',
    confirm_danger: 'Danger confirmed', dismiss_danger: 'Danger dismissed',
    add_evidence: 'Evidence added', support: 'Supported', correct_place: 'Place corrected', give_up: 'No answer in time', merge: 'Merged', split: 'Split', refuse: 'Refused', withdraw: 'Withdrawn', 'work_order.offered': 'Sent to a department',
    'work_order.returned': 'Returned', 'work_order.recalled': 'Recalled', 'work_order.signed': 'Signed', 'work_order.extended': 'Extended', 'work_order.suspended': 'Suspended',
    'work_order.resumed': 'Resumed', 'work_order.completed': 'Completed', pass_check: 'Passed the check', fail_check: 'Failed the check', record_attempt: 'Nobody answered',
    record_satisfied: 'Satisfied', record_dissatisfied: 'Not satisfied', record_unreachable: 'Could not be reached', reopen: 'Reopened', archive: 'Archived', move: 'Moved by a reorganisation', remind: 'Reminder',
    'resolution.adopted': 'Conference: reopen', 'resolution.declined': 'Conference: no further work',
  },
  roles: {
    resident: 'Resident', grid_worker: 'Grid worker', clerk: 'Service centre', hotline: 'Hotline', reporter: 'Reporter', dispatcher: 'Guidance centre', department: 'Department', archivist: 'Archivist',
    inspector: 'Inspector', committee: 'Residents’ committee', operator: 'Operator', rule: 'Automatic', dispatch: 'Automatic', governance: 'Meeting', system: 'Automatic',
  },
  unused: 'Arrived too late to count',

  stages: { before: 'When reported', after: 'After the work' },
  noPictures: 'No pictures',
  picture: (stage, n) => `${stage}, picture ${n}`,
  document: 'Open the document',

  place: 'Place',
  position: 'Position',
  category: 'Category',
  reported: 'Reported',
  channels: { app: 'App', web: 'Web page', counter: 'Counter', hotline: 'Hotline', phone: 'Phone', door: 'Visit', meeting: 'Meeting' },
  anonymous: 'anonymous',
  supporters: n => (n === 1 ? '1 supporter' : `${n} supporters`),
  question: 'Question to the reporter',
  noAnswer: 'No answer yet',
  master: 'Open the main case',
  splitWith: 'Another case out of the same report',

  orders: 'Orders and deadlines',
  cycle: n => `Cycle ${n}`,
  lead: 'Lead',
  coHandler: 'Co-handler',
  parts: { open: 'open', done: 'done', excused: 'excused' },
  result: 'Result',
  deadlines: 'Deadlines',
  reasons: { initial: 'First', extension: 'Extension', resume: 'After a suspension', rework: 'Rework', reopening: 'Reopening' },
  granted: date => `set on ${date}`,
  asks: { extension: days => `Asks for ${days} more days`, suspension: until => `Asks for a suspension until ${until}` },
  returned: 'Why it was returned',

  notes: 'Internal notes',
  notesHow: 'Only the staff of this case see them, not its reporter and not the departments.',
  newNote: 'New note',
  addNote: 'Add note',
  writeFirst: 'Write the note first.',
  handTo: 'Hand over to',
  handOver: 'Hand over',
  handedTo: name => `handed over to ${name}`,
  left: 'somebody who has left',
  earlierHere: 'Earlier at this place',
  earlierOfReporter: 'Earlier from this reporter',

  story: 'The whole story',

  seal: 'Seal',
  sealHow: 'When a case is archived, each text, file and step gets a commitment, and the seal is computed from all of them. Any change would give another seal.',
  sealed: (date, n) => `Sealed on ${date} over ${n} records`,
  sealHolds: 'Computed again on this device: the seal is right.',
  sealDiffers: 'The seal computed here is another one. Contact the archivist.',
  sealPublic: 'The seal is in the district’s open data too, where anybody can check it with qiaotou-verify.',
}

/** The texts of a case's page at the desk. */
export const t = bilingual(zh, en)
