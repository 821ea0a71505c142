import { bilingual } from '../../words/words'

const zh = {
  title: '导入工作人员',
  how: '每人一行：姓名、岗位，以及社区、网格或部门的名称。登录名和邮箱可以不填。',
  postsHow:
    '岗位可以填：网格员、服务中心工作人员、居委会、部门经办人、调度员、热线、档案员、督查员、运维。网格长、社工、坐席员等常见叫法也可以；主任、书记、科长、科员等职务，按所在的社区或部门确定岗位。区中心的负责人请写明岗位，如“主任兼督查员”。',
  phoneHow: '手机号码只用来分清同名的人，不会保存，也不会用来发短信。',
  template: '下载模板',
  file: '工作人员名单',
  fileHow: 'Excel、WPS 或 CSV 文件，最多1000行、2 MB。同一个文件可以再次导入，不会重复开通。',
  checking: '正在检查文件…',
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
  merged: '这几行按同一个人处理。如果是同名的几个人，请分别填上手机号或登录名（没有这一列就加一列）。',
  slips: '邀请单',
  slipsHow: '每人一张，扫码设置密码。可以先做别的，再回到这里打印；刷新、关闭网页或退出登录后，就只能重新生成。',
  printed: '已全部打印好，不再保留',
  print: (n: number): string => `打印${n}张邀请单`,
  making: (made: number, all: number): string => `正在生成邀请单：${made}/${all}`,
  waiting: (n: number): string => `${n}人还没有设置密码。`,
  again: (n: number): string => `为${n}人重新生成邀请单`,
  againHow: '已发出的邀请单在有效期内仍然可用，丢失或过期了才需要重新生成。只补一个人的，请到这个人的账号里办理。',
  reallyAgain: (n: number): string =>
    `重新生成后，这${n}人原来的邀请单和邀请链接都会作废，要重新打印、发放。已设置密码的人不受影响。确定重新生成吗？`,
  withMailed: (n: number): string => `包括已用邮件邀请的${n}人`,
}

const en: typeof zh = {
  title: 'Import staff',
  how: 'One row for each person: name, post, and the name of the community, grid or department. Login and e-mail are optional.',
  postsHow:
    'The posts are 网格员、服务中心工作人员、居委会、部门经办人、调度员、热线、档案员、督查员、运维 (grid worker, clerk, committee, department officer, dispatcher, hotline, archivist, inspector, operator), or usual words such as 网格长, 社工 and 坐席员. A title such as 主任 or 科长 counts by its community or department. For the head of the district’s centre, add a post: 主任兼督查员.',
  phoneHow: 'Phone numbers only tell namesakes apart. They are not stored, and get no text messages.',
  template: 'Download the template',
  file: 'List of staff',
  fileHow: 'Excel, WPS or CSV, up to 1,000 rows and 2 MB. The same file again opens no second account.',
  checking: 'Checking the file…',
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
  merged: 'These rows count as one person. For namesakes, give each a phone or a login, in a new column if need be.',
  slips: 'Invitation slips',
  slipsHow: 'One for each person, to set a password. They wait here until you reload or close the page, or sign out.',
  printed: 'All are printed: remove them',
  print: n => (n === 1 ? 'Print 1 slip' : `Print ${n} slips`),
  making: (made, all) => `Making slips: ${made} of ${all}`,
  waiting: n => (n === 1 ? '1 person has not set a password.' : `${n} people have not set a password.`),
  again: n => (n === 1 ? 'Make a new slip for 1 person' : `Make new slips for ${n} people`),
  againHow: 'Slips that were handed out work until they expire. For a single new one, open that person’s account.',
  reallyAgain: n =>
    `The earlier slips and links of ${n === 1 ? '1 person' : `${n} people`} will stop working. Whoever has set a password is not affected. Make new ones?`,
  withMailed: n => `Include those invited by e-mail (${n})`,
}

/** The texts for lists of staff and their invitation slips. */
export const t = bilingual(zh, en)
