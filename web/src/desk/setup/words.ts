import { bilingual } from '../../words/words'

const zh = {
  title: '开通',
  progress: (done: number, all: number): string => `共${all}步，已完成${done}步`,
  names: {
    district: '本区名称和功能',
    places: '社区和网格',
    residents: '居民',
    departments: '部门',
    staff: '工作人员',
    outlines: '网格边界',
    calendar: '工作日历',
    messages: '短信和消息',
    backup: '备份',
  },
  hints: {
    district: '区名、代码、电话、备案号，使用哪些功能',
    places: '一张表：社区、网格',
    residents: '一张按地址填写的花名册',
    departments: '导入本区的单位和类别，或核对默认的',
    staff: '一张表：姓名、岗位、单位',
    outlines: '测绘部门给的边界文件，可以以后再导入',
    calendar: '核对上下班时间和节假日',
    messages: '没有短信合同也能开通',
    backup: '把备份存到别的机器上',
  },
  done: '已完成',
  toDo: '待办',
  welcome: '开通本区的系统',
  welcomeHow: '按左边的顺序做，随时可以停下，下次接着做。每份文件都先检查、再导入，检查不会改动任何数据。',
  prepare: '请先准备好这四份文件。现有的表格可以直接用，每一步也有模板可以下载。',
  files: ['社区和网格名单', '居民花名册', '工作人员名单', '网格边界（可以以后再补）'],
  ready: '可以请同事登录了',
  readyHow:
    '把邀请单发给工作人员。等他们设好密码，请一位热线或服务中心的同事在“一口受理”里登记第一件事，看它走完上报、分类、处置、反馈、结案、归档六步。运维账号本身不能上报。',
  live: '已经开通',
  liveWithSteps: (count: number): string => `已经开通，还有${count}步要补`,
  liveHow: '第一件事已经上报，系统在使用中。',
  localSlips: (site: string): string =>
    `在这里生成的邀请单印的是本机地址 ${site}，手机和别的电脑都打不开。请用大家访问的地址打开本系统，到“工作人员”一步重新生成；仍有这条提醒的，请安装人员按部署手册设置系统的访问地址。`,
  allDone: '以后增减社区和分类请到“基础数据”，人员变动请到“账号”。',
  next: (name: string): string => `下一步：${name}`,
  overview: '回到总览',
  first: (name: string): string => `请先完成“${name}”这一步。`,
  goTo: (name: string): string => `去做：${name}`,
  ticks: {
    residents: '暂不导入居民',
    departments: '部门和分工已核对',
    outlines: '边界以后再补',
    calendar: '工作时间和节假日已核对',
    messages: '暂时不用短信',
    backup: '已用别的办法备份',
  },
  untick: '改回待办',
  unsaved: '改动还没有保存，请先点“保存”。',
  list: (names: string[]): string => names.join('、'),
  places: (communities: number, grids: number, streets = 0): string =>
    streets
      ? `${streets}个街道（镇）、${communities}个社区（村）、${grids}个网格`
      : `${communities}个社区、${grids}个网格`,
  residents: (households: number, residents: number): string => `${households}户、${residents}人`,
  staff: (staff: number, invited: number): string => `${staff}个账号${invited ? `，${invited}人还没有设密码` : ''}`,
  outlined: (outlined: number, grids: number): string => `${grids}个网格中${outlined}个有边界`,
  backedUp: (when: string): string => `上次备份：${when}`,

  vacancies: '这些岗位还没有人',
  vacanciesHow: '至少要有一名调度员和一名档案员才能受理。可以补进名单再导入一次，已有的人不会重复。',
  vacanciesWait: '不影响开通：这些岗位的事先由区中心办理，有了人再补进名单。',
  vacant: {
    dispatcher: '没有调度员：上报的事没人分类',
    archivist: '没有档案员：结案的事没人归档',
    clerk: '没有服务中心工作人员的社区',
    grid_worker: '没有网格员的网格',
    department: '没有经办人的单位',
  } as Record<string, string>,
  howMany: (n: number): string => `${n}个`,
  toAccounts: '逐个邀请或修改',
  toPlaces: '改名或删除',
  importCategories: '导入本区的类别表',
  toCategories: '调整各类问题的责任部门和时限',

  year: (year: number, provisional: boolean): string =>
    provisional ? `${year}年的工作日是暂定的，请对照国务院办公厅的通知核对` : `${year}年的节假日已录入`,
  look: '查看和修改',

  channels: { sms: '短信', email: '邮件', wechat: '微信', wecom: '企业微信', webhook: '转发接口' },
  uses: {
    sms: '居民的登录验证码和办理进展。支持阿里云和腾讯云',
    email: '工作人员的邀请和工单提醒',
    wechat: '通过服务号给居民发消息',
    wecom: '给工作人员发消息',
    webhook: '把验证码和消息交给区里自己的短信平台',
  },
  connected: '已接通',
  notConnected: '未接通',
  without: '没有短信时',
  withoutHow: [
    '工作人员凭打印的邀请单设置密码，不需要短信。',
    '居民可以打电话、到窗口或找网格员反映问题。',
    '居民不登录也能在手机上上报，凭查询码看进展。要用本人账号的，可以到社区窗口领一个一次性登录码；用它只能上报和查看进展，不能投票。',
  ],
  connect: '签好合同以后',
  connectHow: '密钥不经过浏览器：请按《运维手册》的“接通短信”一节写进服务器的设置，再重启系统。',

  backupHow:
    '在服务器上、程序所在的文件夹里运行下面的命令，系统不用停。把两个地址换成自己的：前一个存放备份，后一个存放密钥，都要在别的机器上。',
  backupCommand: './qiaotou backup setup sftp://backup@nas/qiaotou --keys sftp://keys@office/qiaotou-keys',
  backupRules: [
    '备份和密钥文件要分开存放。没有密钥文件，备份无法恢复。',
    '此后每15分钟自动备份一次。备份失败，“运行”页一小时内会提醒。',
    '正式使用前，先演练一次恢复：./qiaotou backup check',
  ],
  noBackup: '还没有存在别的机器上的备份。命令运行完，这里几秒钟内就会显示。',
}

const en: typeof zh = {
  title: 'Going live',
  progress: (done, all) => `${done} of ${all} steps done`,
  names: {
    district: 'The district',
    places: 'Communities and grids',
    residents: 'Residents',
    departments: 'Departments',
    staff: 'Staff',
    outlines: 'Outlines',
    calendar: 'Calendar',
    messages: 'Messages',
    backup: 'Backup',
  },
  hints: {
    district: 'Name, code, phone and filing numbers, parts in use',
    places: 'One table: community, grid',
    residents: 'One roster by address',
    departments: 'Import your units and categories, or check the default ones',
    staff: 'One table: name, role, place',
    outlines: 'The survey bureau’s file; it can wait',
    calendar: 'Check working hours and holidays',
    messages: 'You can go live without an SMS contract',
    backup: 'Send the backups to another machine',
  },
  done: 'Done',
  toDo: 'To do',
  welcome: 'Set up your district',
  welcomeHow:
    'Take the steps in order; you can stop at any time and go on later. Every file is checked before it is imported, and a check changes nothing.',
  prepare: 'Have these four files ready. Your own tables will do, and each step offers a template.',
  files: [
    'Communities and grids',
    'The roster of residents',
    'The staff list',
    'Outlines of the grids (they can wait)',
  ],
  ready: 'Ready for your colleagues',
  readyHow:
    'Hand out the invitation slips. Once people have chosen their passwords, ask somebody at the hotline or a service centre to enter a first report under Window, and watch it go through all six steps. An operator’s account cannot report.',
  live: 'The district is live',
  liveWithSteps: count => `The district is live, with ${count} ${count === 1 ? 'step' : 'steps'} left`,
  liveHow: 'The first report has been made.',
  localSlips: site =>
    `Invitation slips made here carry this computer’s own address, ${site}, which no phone or other computer can open. Open the system at the address that everybody uses, and make them again in the step “Staff”. If this warning stays, ask whoever installed it to set its public address, as the deployment guide describes.`,
  allDone: 'From here on, change communities and categories under Reference data, and staff under Accounts.',
  next: name => `Next: ${name}`,
  overview: 'Back to the overview',
  first: name => `Finish the step “${name}” first.`,
  goTo: name => `Go to: ${name}`,
  ticks: {
    residents: 'Import residents later',
    departments: 'Departments and duties are checked',
    outlines: 'Add outlines later',
    calendar: 'Hours and holidays are checked',
    messages: 'No text messages for now',
    backup: 'We back up in another way',
  },
  untick: 'Mark as to do',
  unsaved: 'Save your change first.',
  list: names => names.join(', '),
  places: (communities, grids, streets) =>
    `${streets ? `Streets and towns: ${streets}, communities` : 'Communities'}: ${communities}, grids: ${grids}`,
  residents: (households, residents) => `Households: ${households}, residents: ${residents}`,
  staff: (staff, invited) => `${staff} accounts${invited ? `, ${invited} without a password yet` : ''}`,
  outlined: (outlined, grids) => `${outlined} of ${grids} grids outlined`,
  backedUp: when => `Last backup: ${when}`,

  vacancies: 'Vacant posts',
  vacanciesHow:
    'Reports need at least a dispatcher and an archivist. Add people to the list and import it again; nobody gets a second account.',
  vacanciesWait: 'You can go live without them: the centre gets their work until you add somebody.',
  vacant: {
    dispatcher: 'No dispatcher: nobody classifies reports',
    archivist: 'No archivist: nobody archives closed cases',
    clerk: 'Communities without a clerk',
    grid_worker: 'Grids without a grid worker',
    department: 'Units without an officer',
  },
  howMany: n => `${n}`,
  toAccounts: 'Invite or change one person',
  toPlaces: 'Rename or remove',
  importCategories: 'Import the district’s sheet of categories',
  toCategories: 'Change the department and time limit of a category',

  year: (year, provisional) =>
    provisional
      ? `The working days of ${year} are provisional; check them against the State Council’s notice`
      : `The holidays of ${year} are entered`,
  look: 'View and change',

  channels: { sms: 'Text messages', email: 'E-mail', wechat: 'WeChat', wecom: 'WeCom', webhook: 'Forwarding' },
  uses: {
    sms: 'Sign-in codes and news for residents, through Alibaba Cloud or Tencent Cloud',
    email: 'Invitations and work orders for staff',
    wechat: 'News for residents, through an official account',
    wecom: 'News for staff',
    webhook: 'Hands codes and news to the district’s own messaging platform',
  },
  connected: 'Connected',
  notConnected: 'Not connected',
  without: 'Without text messages',
  withoutHow: [
    'Staff choose their passwords from printed invitation slips.',
    'Residents report by phone, at the window or to their grid worker.',
    'Residents can report online as guests. To use their own account, they get a one-time code at the window. It allows reporting and following reports, but no voting.',
  ],
  connect: 'Once you have a contract',
  connectHow:
    'Keys do not pass through the browser: add them to the server’s settings as the operator’s manual says, and restart.',

  backupHow:
    'Run this on the server, in the program’s folder, while the system is running. Put in your own addresses, both on other machines: one for the backups, one for the keys.',
  backupCommand: './qiaotou backup setup sftp://backup@nas/qiaotou --keys sftp://keys@office/qiaotou-keys',
  backupRules: [
    'Keep backups and the file of keys apart. Without the keys no backup can be restored.',
    'A backup then runs every 15 minutes. If that fails, the Operation page warns you within the hour.',
    'Try a restore before residents come: ./qiaotou backup check',
  ],
  noBackup: 'There is no backup on another machine yet. It shows here a few seconds after the command ends.',
}

/** The texts of the checklist with which a district goes live. */
export const t = bilingual(zh, en)
