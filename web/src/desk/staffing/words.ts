import { bilingual } from '../../words/words'

const zh = {
  title: '导入工作人员',
  how: '每人一行：姓名、岗位，以及社区、网格或部门的名称。登录名和邮箱可以不填。',
  template: '下载模板',
  file: '工作人员名单',
  fileHow: 'Excel、WPS 或 CSV 文件，最多1000行、2 MB。同一个文件可以再次导入，不会重复开通。',
  check: '检查文件',
  preview: (fresh: number, extended: number, known: number): string =>
    `将开通${fresh}个账号，${extended}人增加任职，${known}人已有账号。`,
  loaded: (fresh: number, extended: number): string => `已开通${fresh}个账号，${extended}人增加了任职。`,
  mailed: (n: number): string => `${n}人的邀请已交给邮件服务器发送。`,
  load: (n: number): string => `导入${n}人`,
  faults: (n: number): string => `${n}行有问题，不会导入。改正后再导入这个文件即可。`,
  row: (n: number): string => `第${n}行`,
  rows: '行',
  name: '姓名',
  login: '登录名',
  posts: '任职',
  outcome: '结果',
  outcomes: { new: '新开通', extended: '增加任职', known: '已有账号' },
  byMail: '用邮件邀请',
  merged: '这几行按同一个人处理。如果是同名的几个人，请分别填上手机号或登录名。',
  slips: '邀请单',
  slipsHow: '每人一张，扫码设置密码。邀请单只在这里显示一次，请打印后再离开本页。',
  print: (n: number): string => `打印${n}张邀请单`,
  making: (made: number, all: number): string => `正在生成邀请单：${made}/${all}`,
  waiting: (n: number): string => `${n}人还没有设置密码。`,
  again: (n: number): string => `为${n}人重新生成邀请单`,
  againHow: '这些人原来的邀请单随即作废。已设置密码的人不受影响。',
  withMailed: (n: number): string => `包括已用邮件邀请的${n}人`,
}

const en: typeof zh = {
  title: 'Import staff',
  how: 'One row for each person: name, post, and the name of the community, grid or department. Login and e-mail are optional.',
  template: 'Download the template',
  file: 'List of staff',
  fileHow: 'Excel, WPS or CSV, up to 1,000 rows and 2 MB. The same file again opens no second account.',
  check: 'Check the file',
  preview: (fresh, extended, known) =>
    `Accounts to open: ${fresh}. People with further appointments: ${extended}. Already there: ${known}.`,
  loaded: (fresh, extended) => `Accounts opened: ${fresh}. People with further appointments: ${extended}.`,
  mailed: n => `Invitations handed to the mail server: ${n}.`,
  load: n => (n === 1 ? 'Import 1 person' : `Import ${n} people`),
  faults: n =>
    `${n === 1 ? '1 row has a fault and is' : `${n} rows have faults and are`} left out. Correct the file and import it again.`,
  row: n => `Row ${n}`,
  rows: 'Row',
  name: 'Name',
  login: 'Login',
  posts: 'Appointments',
  outcome: 'Result',
  outcomes: { new: 'New account', extended: 'Further appointment', known: 'Has an account' },
  byMail: 'invited by e-mail',
  merged: 'These rows count as one person. For namesakes, give each a phone or a login.',
  slips: 'Invitation slips',
  slipsHow: 'One for each person, to set a password. They are shown only here, so print them before you leave.',
  print: n => (n === 1 ? 'Print 1 slip' : `Print ${n} slips`),
  making: (made, all) => `Making slips: ${made} of ${all}`,
  waiting: n => (n === 1 ? '1 person has not set a password.' : `${n} people have not set a password.`),
  again: n => (n === 1 ? 'Make a new slip for 1 person' : `Make new slips for ${n} people`),
  againHow: 'Their earlier slips stop working. Whoever has set a password is not affected.',
  withMailed: n => `Include those invited by e-mail (${n})`,
}

/** The texts for lists of staff and their invitation slips. */
export const t = bilingual(zh, en)
