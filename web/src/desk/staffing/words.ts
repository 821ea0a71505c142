import { bilingual } from '../../words/words'

const zh = {
  title: '导入工作人员',
  how: '每人一行：姓名、岗位，以及社区、网格或部门的名称。登录名和邮箱可以不填。',
  postsHow:
    '岗位按平时的叫法填写，如网格员、社工、坐席员，模板里列有全部岗位。主任、科长等职务，按所在的社区或部门确定岗位；部门里的维修工、工程师等算作部门经办人。区中心的负责人请写明岗位，如“主任兼督查员”。',
  phoneHow: '手机号码只用来分清同名的人，不会保存，也不会用来发短信。',
  template: '下载模板',
  file: '工作人员名单',
  fileHow: 'Excel、WPS 或 CSV 文件，最多1000行、2 MB。同一个文件可以再次导入，不会重复开通。',
  checking: '正在检查文件…',
  preview: (fresh: number, extended: number, known: number): string =>
    `将开通${fresh}个账号，${extended}人增加任职，${known}人已有账号。`,
  loaded: (fresh: number, extended: number): string => `已开通${fresh}个账号，${extended}人增加了任职。`,
  notSure: '没有收到导入结果，账号可能已经开通。请再点一次下面的按钮：不会重复开通，邀请单照常生成。',
  knownWaiting: (n: number): string => `名单里有${n}人此前已开通，但尚未设置密码。没拿到邀请单的，可以在下方重新生成。`,
  mailed: (n: number): string => `${n}人的邀请已交给邮件服务器发送。`,
  load: (n: number): string => `导入${n}人`,
  loadAndEnd: (people: number, posts: number): string => `${people ? `导入${people}人，并` : ''}结束${posts}项任职`,
  unlisted: '名单里没有写的任职',
  unlistedHow: '这些人还有下面的任职。勾选的在导入时结束，不勾选的保留。',
  ofOperator: '保留。运维人员的任职，请到这个人的账号里变更。',
  chooseAll: '全部勾选',
  chooseNone: '全部不选',
  ended: '已结束',
  kept: '已保留',
  endedPosts: (n: number): string => `已结束${n}项任职。`,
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
  inRows: (name: string, rows: readonly number[]): string => `${name}（第${rows.join('、')}行）`,
  namesakes: (people: string[]): string =>
    `${people.length}个姓名出现在多行，将各按同一个人处理：${people.join('、')}。如果是同名的不同人，请先分别填上手机号或登录名，再重新选择文件。`,
  faultsBelow: (n: number): string => `另有${n}行无法导入，原因见下方。`,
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
    'Write posts in the usual words, such as 网格员, 社工 or 坐席员; the template lists all posts. A title such as 主任 or 科长 counts by its community or department, and a trade such as 维修工 makes an officer of its department. For the head of the district’s centre, add a post: 主任兼督查员.',
  phoneHow: 'Phone numbers only tell namesakes apart. They are not stored, and get no text messages.',
  template: 'Download the template',
  file: 'List of staff',
  fileHow: 'Excel, WPS or CSV, up to 1,000 rows and 2 MB. The same file again opens no second account.',
  checking: 'Checking the file…',
  preview: (fresh, extended, known) =>
    `Accounts to open: ${fresh}. People with further appointments: ${extended}. Already there: ${known}.`,
  loaded: (fresh, extended) => `Accounts opened: ${fresh}. People with further appointments: ${extended}.`,
  notSure:
    'No answer came, so the accounts may already be open. Press the button below again: none is opened twice, and you get the slips.',
  knownWaiting: n =>
    `People on this list with an account but no password: ${n}. If they never got a slip, make new ones below.`,
  mailed: n => `Invitations handed to the mail server: ${n}.`,
  load: n => (n === 1 ? 'Import 1 person' : `Import ${n} people`),
  loadAndEnd: (people, posts) =>
    `${people ? `${en.load(people)} and end` : 'End'} ${posts === 1 ? '1 appointment' : `${posts} appointments`}`,
  unlisted: 'Appointments that the list does not name',
  unlistedHow:
    'These people also have the appointments below. Those that you tick end with the import; the others stay.',
  ofOperator: 'Kept. Change an operator’s appointments in their account.',
  chooseAll: 'Tick all',
  chooseNone: 'Tick none',
  ended: 'Ended',
  kept: 'Kept',
  endedPosts: n => `Appointments ended: ${n}.`,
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
  inRows: (name, rows) => `${name} (rows ${rows.join(', ')})`,
  namesakes: people =>
    `Rows with the same name count as one person: ${people.join('; ')}. If they are different people, give each a phone or a login and choose the file again.`,
  faultsBelow: n => `${n === 1 ? '1 row' : `${n} rows`} cannot be imported; see below for why.`,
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
