import { bilingual } from '../../../words/words'

interface QuestionWords {
  title: string
  hint: string
  options: Record<string, string>
}

const zh = {
  title: '逐行核对',
  masked:
    '姓名、出生日期和号码按名册的规则遮盖；有错误或需要留意的行显示全名，便于在文件里查找。请看看每一列的内容对不对。',
  lists: { all: '全部', changed: '改动已有记录', faulty: '有错误', warned: '需要留意' } as Record<string, string>,
  noted: '有错误或需要留意',
  listed: (name: string, count: number): string => `${name}（${count}）`,
  row: '行',
  details: '关怀需求及其他',
  outcome: '结果',
  outcomes: {
    new: '新登记',
    corrected: '更正',
    completed: '补充信息',
    known: '原已登记，不变',
    faulty: '不导入',
  } as Record<string, string>,
  pair: (name: string, value: string): string => `${name}：${value}`,
  quoted: (text: string, words: string): string => (words ? `${text}（“${words}”）` : text),
  change: (before: string, after: string): string => `${before || '（空）'} → ${after}`,
  values: {
    head: '户主',
    spouse: '配偶',
    child: '子女',
    parent: '父母',
    grandparent: '祖父母',
    grandchild: '孙子女',
    sibling: '兄弟姐妹',
    other: '其他',
    true: '是',
    false: '否',
    male: '男',
    female: '女',
    local: '本地户籍',
    elsewhere: '外地户籍',
    owner: '自住',
    tenant: '租住',
  } as Record<string, string>,
  range: (first: number, last: number, total: number): string =>
    `第${first}至${last}条，共${total}条${last < total ? `，后面还有${total - last}条` : ''}`,
  previous: '上一页',
  next: '下一页',

  misplaced: '这些列的内容和表头对不上',
  looksLike: (heading: string, field: string): string => `“${heading}”一列填的像是${field}。`,
  readSo: '按内容调整各列',
  asHeaded: '表头没错，照原样读',
  answerFirst: '可能有整列对调或错行。请先回答下面的问题，再导入。',
  forAll: (count: number): string => `这${count}处都按此处理`,
  moreQuestions: (count: number): string => `另有${count}处没有列出。回答并重新检查后，会先列出还没有回答的。`,
  questions: {
    phones_slipped: {
      title: '电话这一列是不是错行了？',
      hint: '文件里有多人的电话登记在别的居民名下。电话可以用来登录和投票，请对照原始资料核对。',
      options: { yes: '电话没错，登记', no: '不登记电话' },
    },
    struck_row: {
      title: '画了删除线的行还要导入吗？',
      hint: '不回答的不导入。',
      options: { yes: '导入', no: '不导入' },
    },
    struck_cell: {
      title: '画了删除线的内容还有效吗？',
      hint: '不回答的，不登记这一格。',
      options: { yes: '有效', no: '不登记' },
    },
    unlikely_birthday: {
      title: '这些出生日期是真的吗？',
      hint: '它们像是随手填的占位日期，或者超过了120岁。不回答的不导入。',
      options: { yes: '确实如此', no: '不导入' },
    },
    differs_from_id_number: {
      title: '出生日期与身份证号不符，以哪个为准？',
      hint: '也可能是身份证号填错了行。不回答的不导入。',
      options: { yes: '以身份证号为准', no: '不导入' },
    },
    care_merged: {
      title: '合并单元格里的关怀需求是谁的？',
      hint: '这一格跨了几个人的行。不回答的，不给此人登记这项需求。',
      options: { yes: '是此人的', no: '不是' },
    },
    alone_with_others: {
      title: '这些人真的独居吗？',
      hint: '文件里或登记中，同一户还有别人。不回答的，不登记为独居。',
      options: { yes: '确实独居', no: '不是独居' },
    },
    two_phones: {
      title: '哪个号码是本人的？',
      hint: '本人的号码可以用来登录和投票。还没有紧急联系人的，另一个记为紧急联系电话（更正时除外）。不回答的，两个都不能登录。',
      options: { first: '第一个', second: '第二个', no: '都不是' },
    },
  } as Record<string, QuestionWords>,
}

const en: typeof zh = {
  title: 'The rows as they were understood',
  masked:
    'Names, birthdays and numbers are masked as in the register. A row with a fault or a warning has its full name, so that you can find it in the file. Check that each column holds what it should.',
  lists: { all: 'All', changed: 'Changes to records', faulty: 'With errors', warned: 'To look at' },
  noted: 'With errors or to look at',
  listed: (name, count) => `${name} (${count})`,
  row: 'Row',
  details: 'Needs and more',
  outcome: 'Result',
  outcomes: {
    new: 'New',
    corrected: 'Corrected',
    completed: 'Gets new facts',
    known: 'On record, unchanged',
    faulty: 'Not imported',
  },
  pair: (name, value) => `${name}: ${value}`,
  quoted: (text, words) => (words ? `${text} (“${words}”)` : text),
  change: (before, after) => `${before || '(empty)'} → ${after}`,
  values: {
    head: 'head',
    spouse: 'spouse',
    child: 'child',
    parent: 'parent',
    grandparent: 'grandparent',
    grandchild: 'grandchild',
    sibling: 'sibling',
    other: 'other',
    true: 'yes',
    false: 'no',
    male: 'male',
    female: 'female',
    local: 'local',
    elsewhere: 'elsewhere',
    owner: 'owner',
    tenant: 'tenant',
  },
  range: (first, last, total) =>
    `${first} to ${last} of ${total}${last < total ? `; ${total - last} more follow` : ''}`,
  previous: 'Previous page',
  next: 'Next page',

  misplaced: 'These columns do not hold what their headings say',
  looksLike: (heading, field) => `The column “${heading}” looks like this instead: ${field}.`,
  readSo: 'Read the columns by their content',
  asHeaded: 'The headings are right',
  answerFirst: 'A whole column may be swapped or have slipped. Answer below before you import.',
  forAll: count => `For all ${count}`,
  moreQuestions: count => `${count} more are not listed. After you check again, the unanswered ones come first.`,
  questions: {
    phones_slipped: {
      title: 'Have the phones slipped into the wrong rows?',
      hint: 'The file gives several people a phone that is on record for another resident. A phone signs its holder in, so compare them with your source.',
      options: { yes: 'The phone is right', no: 'Leave the phone out' },
    },
    struck_row: {
      title: 'Do these struck-through rows still count?',
      hint: 'Without an answer, the row is not imported.',
      options: { yes: 'Import', no: 'Leave out' },
    },
    struck_cell: {
      title: 'Do these struck-through cells still count?',
      hint: 'Without an answer, the cell is left out.',
      options: { yes: 'Keep', no: 'Leave out' },
    },
    unlikely_birthday: {
      title: 'Are these birthdays real?',
      hint: 'They look like stand-ins, or make somebody older than 120. Without an answer, the row is not imported.',
      options: { yes: 'It is real', no: 'Leave the row out' },
    },
    differs_from_id_number: {
      title: 'The birthday differs from the identity number. Which is right?',
      hint: 'The number may also be in the wrong row. Without an answer, the row is not imported.',
      options: { yes: 'The identity number', no: 'Leave the row out' },
    },
    care_merged: {
      title: 'Whose is the care need in a merged cell?',
      hint: 'The cell spans several people. Without an answer, the need is not registered for this person.',
      options: { yes: 'This person’s', no: 'Not theirs' },
    },
    alone_with_others: {
      title: 'Do these people really live alone?',
      hint: 'Their home has others, in the file or on record. Without an answer, they are not marked as living alone.',
      options: { yes: 'Lives alone', no: 'Does not' },
    },
    two_phones: {
      title: 'Which phone is the person’s own?',
      hint: 'Their own signs them in. The other becomes the emergency number if they have no contact, unless the file corrects records. Without an answer, neither signs in.',
      options: { first: 'The first', second: 'The second', no: 'Neither' },
    },
  },
}

/** The texts of a roster's preview and of its questions. */
export const t = bilingual(zh, en)
