import { bilingual } from '../../words/words'

type Ending = { name: string; asks: string; goes: string; begins: string }

// The city reads these, so they are Chinese whatever the writer's language.
const BEGINS = { back: '退回市平台：', answer: '热线答复：', withdraw: '撤回：' }
const IN_REPLY = {
  zh: '这段话会记入案件，并写进答复；您确认后，市平台可能转告来电人。',
  en: 'Your words go on the case and into the reply, which the city may pass to the caller once you confirm it.',
}

const zh = {
  title: '12345工单',
  file: { tickets: '市平台的工单表', history: '原系统导出的表' },
  fileHow: {
    tickets: '先核对，再导入；导入过的工单不会重复。要反馈办理结果，再选一次同一个文件。',
    history: 'Excel、WPS或CSV文件，最多10万行。先核对，再导入；导入过的编号不会重复。',
  },
  fields: {
    number: '编号',
    title: '标题',
    text: '内容',
    source: '来源',
    kind: '类型',
    address: '地址',
    place: '镇街、村社或网格',
    reported: '反映时间',
    name: '反映人',
    phone: '电话',
    confidential: '是否保密',
    due: '市里的期限',
    remarks: '备注',
    urgency: '紧急程度',
    status: '工单状态（是否重办）',
    return_reason: '退回原因',
    returned: '退回时间',
    return_count: '重办次数',
    return_due: '重办期限',
    earlier: '原工单编号',
    result: '办理结果',
    category: '类别',
    department: '承办部门',
    closed: '结案时间',
  } as Record<string, string>,
  noPhones: '还没有选“电话”是哪一列。这样导入就无法回访，再导入一次也补不上电话。表里有电话的，请先在上面选好。',
  checked: (rows: number, fresh: number, known: number, faulty: number): string =>
    `共${rows}行：${fresh}行可以导入${known ? `，${known}行以前导入过` : ''}${faulty ? `，${faulty}行需要处理` : ''}。`,
  imported: (rows: number, fresh: number, known: number, faulty: number): string =>
    `共${rows}行：已导入${fresh}行${known ? `，${known}行以前导入过` : ''}${faulty ? `，${faulty}行没有导入` : ''}。`,
  toReschedule: (n: number): string =>
    `以前导入的工单中，${n}件的期限与这张表不同，导入后以这张表为准。如果这是旧表，请不要导入。`,
  toRenumber: (wrong: string, right: string): string =>
    `以前按${wrong}导入的工单，在这张表里是${right}。导入后更正它的编号，${wrong}另立新案。`,
  rescheduled: (n: number): string => `已更新${n}件工单的市里期限。`,
  stopped: (n: number): string => `导入中断了，还剩${n}行。请点下面的“继续导入”，已导入的不会重复。`,
  unanswered: '没有收到系统的回应，可能已经导入了一部分。请再点一次导入，已导入的不会重复。',
  unfinished: (file: string): string =>
    `上次导入“${file}”时离开了页面，可能没有导完。请再选一次这个文件，已导入的不会重复。`,
  reworded: '以前导入过，内容有改动',
  rewordedHow: '新增的话和新地址随导入补充到案件，调度员能看到，保密件也一样，不用再手工补充。',
  rewordedEnded: '案件已结束，改动不会写入。还需要办理的，请在表里加一列“退回原因”再导入，或在“一口受理”另行登记。',
  understood: '知道了',
  ringCaller: '查看来电人电话',
  resume: '继续导入',
  left: (n: number): string => `还剩${n}行，请不要关闭页面。`,
  take: (n: number): string => `导入${n}行`,
  results: '下载带办理结果的表',
  withoutFile: '没有原文件？按日期下载办理结果',
  importedOn: '导入或退回日期',
  resultsOfDay: '下载办理结果',
  resultsOf: (file: string): string => `${file}-办理结果`,
  danger: (ticket: string): string => `工单${ticket}可能有生命危险，已提醒调度员。`,
  dangersWait: (n: number): string => `${n}行可能有生命危险，调度员还不知道`,
  takeDangers: '立即导入，险情优先',
  inKnown: (ticket: string): string => `已导入的工单${ticket}有新内容`,
  warnings: {
    no_number: (): string => '没有编号，照常受理。请补上编号再导入一次，不会重复立案。',
    number: (value: string): string => `编号“${value}”不完整或太长，照常受理。请改好再导入一次，不会重复立案。`,
    repeated: (value: string): string => `编号${value}在上面出现过，照常受理。请核对是不是同一件事。`,
    other_text: (value: string): string => `这个编号以前导入的是“${value}”。地址相同的补充到原案件，不同的另立新案。`,
    no_text: (): string => '内容一栏是空的，按其他栏的文字受理。',
    too_long: (): string => '内容或地址太长，只记开头和涉及险情的部分。',
    columns_differ: (): string => '有两列标题相同，内容却不同。涉及险情的都会记下，其余以第一列为准。',
    due: (value: string): string => `期限“${value}”无法识别，暂不记期限。改成日期后再导入一次即可补上。`,
    reported: (value: string): string => `反映时间“${value}”无法识别，按导入时间记。`,
    surplus: (): string => '格数比表头多，可能已错位，照常受理。请打开案件，核对地址、内容和是否保密。',
    no_heading: (value: string): string => `“${value}”所在的列没有标题，除险情外不导入。需要的请先移到内容一栏。`,
    struck: (): string => '画了删除线，仍照常导入。已经作废的，请先从文件里删去。',
  } as Record<string, (value: string) => string>,
  toUpdate: (n: number): string => `以前导入的工单中，${n}件的内容、地址、紧急程度或保密要求有变化，导入后更新。`,
  updated: (n: number): string => `已更新${n}件工单的内容、地址、紧急程度或保密要求。`,
  open: '查看案件',
  faults: '有问题的行',
  untidy: '请留意这些行（不影响导入）',
  unclearDay: (field: string, value: string): string =>
    `${field}“${value}”无法识别，将留空。需要的请在导入前写成“2026-03-05”。`,
  badPhones: (rows: number[]): string => `第${rows.join('、')}行的电话不完整或不止一个。`,
  correctPhones: '能改的请先改好，再选一次文件。不改也能导入，但不记电话，以后也补不上。',
  phonesDropped: '已导入，但没有记下电话；回访请通过市平台。',
  samples: (shown: number, rows: number): string =>
    shown < rows ? `读到的内容：共${rows}行，这里是前${shown}行` : '读到的内容',
  notMatched: '未对上',
  row: (n: number): string => `第${n}行：`,
  causes: {
    no_number: (): string => '没有编号。请在表里补上，再选一次文件。',
    number: (value: string): string =>
      `编号“${value}”太长，或被表格软件改成了近似数。请用原始文件，或把这一列设为文本后重填。`,
    repeated: (value: string): string => `编号${value}在上面出现过，只导入第一次。如果是两件事，请先改好编号再导入。`,
    other_text: (value: string): string =>
      `没有导入：这个编号以前导入的是“${value}”。如果是另一件事，请把两件事都写上正确的编号，放在同一张表里，再选一次文件；如果是同一件，请恢复原文，把改动写在原文后面。`,
    no_text: (): string => '没有内容。请在表里补上，再选一次文件。',
    too_long: (): string => '内容、结果或地址太长。请在表里缩短，再选一次文件。',
    columns_differ: (): string => '有两列标题相同，内容却不同。请给其中一列改名，再选一次文件。',
    surplus: (): string => '格数比表头多，可能已错位。请删掉多余的逗号，或给多出的列补上标题，再选一次文件。',
    refused: (): string => '系统没有受理。请在“一口受理”手工登记。',
  } as Record<string, (value: string) => string>,
  waiting: '还没办结的工单',
  noneWaiting: '没有未办结的工单。',
  dueBy: (at: string): string => `市里期限 ${at}`,
  wasDue: (at: string): string => `已过市里期限 ${at}`,
  mayEnd: '不属本区或只是咨询的工单，部门签收前可以由热线直接处理；其余的由调度员转给部门。',
  dispatcherEnds:
    '保密件和已有别人反映的事，热线不能退回或直接答复。需要退回的，请调度员点“不予受理”，再由您确认给市平台的答复。',
  endings: {
    back: { name: '退回市平台', asks: '退回理由', goes: IN_REPLY.zh, begins: BEGINS.back },
    answer: { name: '直接答复', asks: '答复内容', goes: IN_REPLY.zh, begins: BEGINS.answer },
    withdraw: {
      name: '撤回',
      asks: '撤回原因',
      goes: '原因会记入案件，给来电人的答复只写“该工单已撤回”。',
      begins: BEGINS.withdraw,
    },
  } as Record<string, Ending>,
  endingHow: '案件随即撤回，不再转部门；弄错了可以“恢复受理”。',
  endsDanger: '这件事可能有生命危险，撤回后本区不会再有人去。请先确认已经有人处置。',
  notEnded: (why: string): string => `您写的话已记入案件，但案件没能撤回，仍在办理，请联系调度员。${why}`,
  history: '历史案件',
  historyHow: '原系统已办结的案件。工作人员查找时能找到；不派单、不封存，也不计入任何统计。',
  fromBefore: '原系统的历史案件',
  imports: '导入过的文件',
  oneImport: (at: string, n: number): string => `${at}，${n}件`,
  remove: '撤销这次导入',
  removeSure: (n: number): string => `删除这次导入的${n}件历史案件？以后可以重新导入。`,
  removed: (at: string): string => `${at}已撤销`,
  closedOn: (day: string): string => `${day}结案`,
  confidential: '保密',
  result: (text: string): string => `结果：${text}`,
  downloadInBrowser: '要下载文件，请点右上角的“…”，选“在浏览器打开”。',
}

const counts = (rows: number, parts: [number, string][]): string =>
  `Rows: ${rows}. ${parts.flatMap(([n, what], at) => (n || !at ? `${what}: ${n}.` : [])).join(' ')}`

const en: typeof zh = {
  title: '12345 tickets',
  file: { tickets: 'The city’s spreadsheet', history: 'The previous system’s spreadsheet' },
  fileHow: {
    tickets: 'It is checked first, and no ticket goes in twice. To return the results, choose the same file again.',
    history: 'Excel, WPS or CSV, up to 100,000 rows. It is checked first, and no number goes in twice.',
  },
  fields: {
    number: 'Number',
    title: 'Title',
    text: 'Text',
    source: 'Source',
    kind: 'Kind',
    address: 'Address',
    place: 'Street, community or grid',
    reported: 'Reported at',
    name: 'Caller',
    phone: 'Phone',
    confidential: 'Confidential',
    due: 'The city’s deadline',
    remarks: 'Remarks',
    urgency: 'Urgency',
    status: 'Status (returned or not)',
    return_reason: 'Reason for the return',
    returned: 'Returned at',
    return_count: 'Number of returns',
    return_due: 'Deadline of the return',
    earlier: 'Earlier ticket',
    result: 'Result',
    category: 'Category',
    department: 'Department',
    closed: 'Closed at',
  },
  noPhones:
    'No column is chosen for “Phone”. Nobody can be called back, and importing again will not add the phones. If the file has them, choose the column above first.',
  checked: (rows, fresh, known, faulty) =>
    counts(rows, [
      [fresh, 'Ready'],
      [known, 'Imported before'],
      [faulty, 'In need of attention'],
    ]),
  imported: (rows, fresh, known, faulty) =>
    counts(rows, [
      [fresh, 'Imported'],
      [known, 'Imported before'],
      [faulty, 'Left out'],
    ]),
  toReschedule: n =>
    `Known tickets with a different deadline: ${n}. Importing applies this file’s deadlines, so do not import an outdated file.`,
  toRenumber: (wrong, right) =>
    `The ticket imported as ${wrong} is ${right} in this file. Importing corrects its number, and makes a new case of ${wrong}.`,
  rescheduled: n => `City’s deadlines updated: ${n}.`,
  stopped: n => `The import stopped with ${n} to go. Choose Continue below; no row is imported twice.`,
  unanswered: 'The system did not answer, and some rows may have gone in. Import again; no row is imported twice.',
  unfinished: file =>
    `The page was left while “${file}” was being imported, so rows may be missing. Choose the file again; nothing is imported twice.`,
  reworded: 'Imported before, with changed words',
  rewordedHow:
    'The import adds new words and a new address to the case, also a confidential one, and the dispatcher sees them.',
  rewordedEnded:
    'Its case has ended, so nothing is added. If work is needed, add a column 退回原因 and import again, or record it at Window.',
  understood: 'Dismiss',
  ringCaller: 'Show the caller’s number',
  resume: 'Continue',
  left: n => `${n} to go; keep this page open.`,
  take: n => (n === 1 ? 'Import one row' : `Import ${n} rows`),
  results: 'Download it with the results',
  withoutFile: 'No file at hand? Download the results by day',
  importedOn: 'Imported or returned on',
  resultsOfDay: 'Download the results',
  resultsOf: file => `${file}-results`,
  danger: ticket =>
    `In ${ticket ? `ticket ${ticket}` : 'this ticket'} a life may be in danger. The dispatcher has been alerted.`,
  dangersWait: n => `A life may be in danger in ${n === 1 ? 'one row' : `${n} rows`}. The dispatcher does not know yet`,
  takeDangers: 'Import now, dangers first',
  inKnown: ticket => `new in ticket ${ticket}, which was imported before`,
  warnings: {
    no_number: () => 'It goes in without a number. Add one and import again; that makes no second case.',
    number: value =>
      `It goes in without the unusable number “${value}”. Correct it and import again; that makes no second case.`,
    repeated: value => `It goes in although ${value} appears further up. Check whether they are one matter.`,
    other_text: value =>
      `This number was imported as “${value}”. At the same address the words are added to that case; at another they make a new one.`,
    no_text: () => 'Its text is empty, so the words of its other cells are used.',
    too_long: () => 'Its text or address is too long. The beginning and the part about the danger are kept.',
    columns_differ: () => 'Two columns with one heading disagree. The first is kept, and so is a danger in the other.',
    due: value => `It goes in without the unclear deadline “${value}”. To add it, write a date and import again.`,
    reported: value => `The time “${value}” is unclear, so the time of the import is used.`,
    surplus: () => 'It goes in with more cells than the heading. Check the address, text and secrecy of its case.',
    no_heading: value =>
      `“${value}” has no heading and is left out, unless it is a danger. Move it into the text first.`,
    struck: () => 'It is struck through, but goes in as it is. If it is void, delete it from the file first.',
  },
  toUpdate: n => `Known tickets whose words, address, urgency or secrecy the import will update: ${n}.`,
  updated: n => `Tickets with updated words, address, urgency or secrecy: ${n}.`,
  open: 'Open the case',
  faults: 'Rows with a problem',
  untidy: 'Rows that go in with a warning',
  unclearDay: (field, value) =>
    `${field}: “${value}” is unclear and stays empty. To keep it, write it as “2026-03-05” before you import.`,
  badPhones: rows => `Rows with an incomplete phone, or more than one: ${rows.join(', ')}.`,
  correctPhones:
    'Correct what you can and choose the file again. Otherwise they are imported without a phone, which cannot be added later.',
  phonesDropped: 'They were imported without a phone: call back through the city.',
  samples: (shown, rows) => (shown < rows ? `As read: the first ${shown} of ${rows} rows` : 'As read'),
  notMatched: 'No match',
  row: n => `Row ${n}:`,
  causes: {
    no_number: () => 'It has no number. Add it and choose the file again.',
    number: value =>
      `The number “${value}” is too long, or a spreadsheet has rounded it. Use the original file, or retype the column as text.`,
    repeated: value =>
      `The number ${value} appears further up; only the first is imported. If they are two matters, correct the numbers first.`,
    other_text: value =>
      `Not imported: this number was imported as “${value}”. For another matter, put both in one file with their right numbers, and choose it again. For the same one, restore its words and write the change after them.`,
    no_text: () => 'It has no text. Add it and choose the file again.',
    too_long: () => 'Its text, result or address is too long. Shorten it and choose the file again.',
    columns_differ: () => 'Two columns with one heading disagree. Rename one and choose the file again.',
    surplus: () =>
      'It has more cells than the heading. Remove the stray comma or add a heading, and choose the file again.',
    refused: () => 'It was refused. Enter it by hand at the window’s page.',
  },
  waiting: 'Tickets that are still open',
  noneWaiting: 'No ticket is open.',
  dueBy: at => `City’s deadline ${at}`,
  wasDue: at => `Past the city’s deadline, ${at}`,
  mayEnd:
    'Until a department signs for it, you can return a ticket that belongs elsewhere or answer one that is only a question. The dispatcher passes on the rest.',
  dispatcherEnds:
    'The hotline cannot return or answer a ticket that is confidential or that others have also reported. To have it returned, ask the dispatcher to choose “Refuse”, and then confirm the reply.',
  endings: {
    back: { name: 'Return to the city', asks: 'Why it goes back', goes: IN_REPLY.en, begins: BEGINS.back },
    answer: { name: 'Answer it yourself', asks: 'Your answer', goes: IN_REPLY.en, begins: BEGINS.answer },
    withdraw: {
      name: 'Withdraw',
      asks: 'Why you withdraw it',
      goes: 'Your reason goes on the case. The reply to the caller says only that the ticket was withdrawn.',
      begins: BEGINS.withdraw,
    },
  },
  endingHow: 'The case is then withdrawn; Restore undoes that.',
  endsDanger:
    'A life may be in danger, and nobody from this district will come. First make sure that help is on its way.',
  notEnded: why => `Your words are on the case, but it could not be withdrawn and goes on. Ask the dispatcher. ${why}`,
  history: 'Historical cases',
  historyHow:
    'The closed cases of a previous system. Staff find them when they search; they are never dispatched, sealed or counted.',
  fromBefore: 'From the previous system',
  imports: 'Imported files',
  oneImport: (at, n) => `${at}, cases: ${n}`,
  remove: 'Undo this import',
  removeSure: n => `Delete the historical cases of this import (${n})? You can import the file again.`,
  removed: at => `Undone on ${at}`,
  closedOn: day => `closed ${day}`,
  confidential: 'confidential',
  result: text => `Result: ${text}`,
  downloadInBrowser: 'To download the file, tap “…” at the top right and choose “Open in Browser”.',
}

export const t = bilingual(zh, en)
