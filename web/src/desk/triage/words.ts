import { bilingual } from '../../words/words'

const zh = {
  matching: (n: number, isMore: boolean): string => `筛选出${n}${isMore ? '件以上' : '件'}`,

  // The list
  cityUrgency: (said: string): string => `12345：${said}`,
  failed: '没有办成',
  cameBack: (n: number): string => `有${n}件未能处理，点此查看`,

  // What can be done
  suggested: '建议的类别',
  suggestedHow: '按本区以往的分类推荐，由您决定',
  goesTo: (department: string): string => `交${department}`,
  choose: '分类',
  more: '其他类别',
  category: '类别',
  merge: '并案',
  ask: '请上报人补充',
  refuse: '不予受理',
  split: '拆为两件',
  isSplit: '已拆为两件，第二件在列表中，待分类',

  // Cases that may be the same
  similar: '可能是同一件事',
  similarHow: '并案后，上报人会收到主案的进展。',
  away: (metres: string): string => `相距${metres}`,
  mergeInto: '并入此案',
  mergeAllInto: (n: number): string => `已选的${n}件并入此案`,
  openMain: '打开主案',
  mergeAnyway: '是同一件事，并案',
  findMain: '查找主案',
  leftOut: (n: number): string =>
    `有${n}件可能危及人身，不能并入没有危险的主案，仍留在列表中。请在页面上方逐件确认；点了“不是危险”的，可以再并案。`,
  mergeOthers: (n: number): string => `并入其余${n}件`,
  nextSimilar: '选下一件相似案件',

  // Refusing
  reason: '原因',
  reasons: {
    in_court: '已进入诉讼',
    in_arbitration: '已进入仲裁',
    discipline: '属于纪检监察',
    petition_under_way: '信访事项正在办理',
    other_district: '不属于本区',
    not_public: '不属于公共事务',
  } as Record<string, string>,
  lawfulChannel: '应走的法定途径',
  lawfulChannels: {
    court: '人民法院',
    arbitration: '仲裁机构',
    discipline_inspection: '纪检监察机关',
    petition_office: '信访部门',
    hotline_12345: '12345热线',
    legal_aid: '法律援助',
  } as Record<string, string>,
  refuseHow: '上报人会看到原因和应联系的单位。',

  // Asking
  question: '问题',
  questionHow: '上报人有两个工作日答复，超期本次办理结束；有并案或附议的，回到待分类。',
  send: '发送',

  // What was done
  done: {
    classification: (what: string): string => `已分类：${what}`,
    merge: (number: string): string => `已并入${number}`,
    refusal: (): string => '已不予受理',
    question: (): string => '已请上报人补充',
  },
  several: (done: string, n: number): string => `${n}件${done}`,
  undo: '撤销',
  readTranscript: '还没有分类：请先看一眼机器转写，再按一次。',
  byMachine: (text: string): string => `机器转写：${text}`,
  dismissed: '已排除危险',
  undone: '已撤销，还没有通知任何人。',
  undoneButDanger: '险情已经派出，其余的已撤销。',
  tooLate: '已经办理，不能撤销。需要更正时请打开案件。',
  stillSending: (n: number): string => `（正在保存，还剩${n}件）`,
  sendingLater: (n: number): string => `${n}件已记下，恢复连接后自动办理`,
  gone: (number: string): string => `${number}已不在待分类之列，可能已由同事办理。`,
  wasFaster: (number: string, why: string): string => `${number}：${why}`,

  // Several at once
  selected: (n: number): string => `已选${n}件，下一步对它们一起生效`,
  mergeSelected: '并为一件',
  intoMain: (n: number, number: string): string => `将${n}件并入主案${number}`,
  makeMain: '设为主案',

  toStreetOffice: '交给属地街道（镇）',
  giveTo: (unit: string) => `交给${unit}`,
  thenCategory: '再选类别',
  chooseLead: '指定主办单位',
  noLead: '主办单位待定',
  askLead: '这个类别还没有主办单位。请选一个，以后系统会照此推荐。',
  likelyLead: '办过类似案件',
  usualLead: '按类别确定',
  ledBy: (department: string): string => `主办：${department}`,

  // Filters
  filter: '筛选',
  filtered: (n: number): string => `筛选（${n}项）`,
  showAll: '清除条件',
  checkOutliers: '下面的上报像是另一件事。不该并入的，请返回列表取消勾选。',
  looksLike: (category: string): string => `这件更像“${category}”，请核对`,
  inTable: '在案件表中打开',

  // Keys
  takeSuggestion: '采用建议的类别',
}

const en: typeof zh = {
  matching: (n, isMore) => `${n}${isMore ? ' or more' : ''} found`,

  cityUrgency: said => `12345: ${said}`,
  failed: 'Not done',
  cameBack: n => `${n} could not be decided; open the first`,

  suggested: 'Suggested categories',
  suggestedHow: 'Learned from how the district has sorted before. You decide.',
  goesTo: department => `to ${department}`,
  choose: 'Sort',
  more: 'Another category',
  category: 'Category',
  merge: 'Merge',
  ask: 'Ask the reporter',
  refuse: 'Refuse',
  split: 'Split in two',
  isSplit: 'Split in two. The second case waits in the list',

  similar: 'May be the same matter',
  similarHow: 'After a merge, the reporter hears of the main case.',
  away: metres => `${metres} away`,
  mergeInto: 'Merge into this one',
  mergeAllInto: n => `Merge all ${n} into this one`,
  openMain: 'Open the main case',
  mergeAnyway: 'It is the same matter: merge',
  findMain: 'Find a main case',
  leftOut: n =>
    `Left out as a possible danger to life, which the main case is not: ${n}. Confirm or dismiss each at the top of the page; a dismissed one can be merged.`,
  mergeOthers: n => (n === 1 ? 'Merge the other one' : `Merge the other ${n}`),
  nextSimilar: 'Choose the next similar case',

  reason: 'Reason',
  reasons: {
    in_court: 'Before a court',
    in_arbitration: 'In arbitration',
    discipline: 'A matter of discipline inspection',
    petition_under_way: 'A petition is under way',
    other_district: 'In another district',
    not_public: 'Not a public matter',
  },
  lawfulChannel: 'The lawful channel',
  lawfulChannels: {
    court: 'Court',
    arbitration: 'Arbitration',
    discipline_inspection: 'Discipline inspection',
    petition_office: 'Petition office',
    hotline_12345: 'Hotline 12345',
    legal_aid: 'Legal aid',
  },
  refuseHow: 'The reporter sees the reason and whom to contact.',

  question: 'Question',
  questionHow: 'The reporter has two working days to answer, or the case ends. One that others follow comes back here.',
  send: 'Send',

  done: {
    classification: what => `Sorted: ${what}`,
    merge: number => `Merged into ${number}`,
    refusal: () => 'Refused',
    question: () => 'The reporter is asked',
  },
  several: (done, n) => `${n} cases. ${done}`,
  undo: 'Undo',
  readTranscript: 'Not classified yet: read the transcript, then press again.',
  byMachine: text => `By machine: ${text}`,
  dismissed: 'Danger dismissed',
  undone: 'Undone. Nobody has been told.',
  undoneButDanger: 'The danger has been dispatched. The rest is undone.',
  tooLate: 'It has been carried out. To correct it, open the case.',
  stillSending: n => `(${n} still to save)`,
  sendingLater: n => `${n} kept, carried out once you are back online`,
  gone: number => `${number} waits no longer. A colleague may have sorted it.`,
  wasFaster: (number, why) => `${number}: ${why}`,

  selected: n => `${n} selected. The next step applies to all of them`,
  mergeSelected: 'Merge them into one',
  intoMain: (n, number) => `Merge ${n} into the main case ${number}`,
  makeMain: 'Make it the main case',

  toStreetOffice: 'Give it to the street office of its place',
  giveTo: unit => `Give to ${unit}`,
  thenCategory: 'then choose a category',
  chooseLead: 'Choose the lead department',
  noLead: 'no lead yet',
  askLead: 'This category has no lead yet. Choose one, and it is suggested from then on.',
  likelyLead: 'Has handled similar cases',
  usualLead: 'That of the category',
  ledBy: department => `Lead: ${department}`,

  filter: 'Filter',
  filtered: n => `Filter (${n})`,
  showAll: 'Clear the filters',
  checkOutliers: 'These look like something else. To leave one out, go back and untick it.',
  looksLike: category => `This one looks more like “${category}”; check it`,
  inTable: 'Open in the table',

  takeSuggestion: 'Take a suggested category',
}

/** The texts of triage. */
export const t = bilingual(zh, en)
