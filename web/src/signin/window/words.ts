import { bilingual } from '../../words/words'

const ZH_LIMITS =
  '用窗口登录码登录，只能上报和查看办理进展。因为工作人员也见过这个码，所以操作都会注明“凭窗口登录码”，不能改动或评价以前的上报，不能投票，看不到个人资料和另外提交的保密件。'
const EN_LIMITS =
  'With a window code you can only report and follow reports. A clerk has seen the code too, so what you do is marked, and you cannot change or rate earlier reports, vote, or read your data or confidential reports made elsewhere.'

const zh = {
  noPhoneCodes: '本区还没有开通短信验证码。',
  how: '请带身份证件到社区服务中心，领取12位的窗口登录码。',
  limits: `${ZH_LIMITS}这些事项请用手机验证码登录，或到窗口办理。`,
  limitsWithoutCodes: `${ZH_LIMITS}这些事项请到窗口办理。`,
  unconfirmed: '您的手机号由社区新填或更换，尚未核实。此前如有保密件，暂不显示。请带身份证件联系区指导中心核实。',
  paperOnly: '您的手机号近期有变更，尚未核实，本次不能网上投票。请投纸质票，或带身份证件请区指导中心核实号码后再投。',
  missing: '找不到自己反映的事？',
  sharedPhone:
    '这个手机号有几人共用，所以保密件、纠纷等私事只在提交它的设备上显示，不论有没有，这里都一样提示。要在这里看，请输入那件事的查询码；没有查询码，请带身份证件到社区服务中心或区指导中心领窗口登录码，不用说明原因。',
  eitherCode: '查询码或窗口登录码',
  openMatters: '打开',
  opened: '已打开。在这部设备上退出登录后，会重新隐藏。',
  onlyHere:
    '这个手机号有几人共用。这件事只在这部设备上显示，退出登录后就隐藏；以后再看或换设备看，要用它的查询码。请把码记在别人看不到的地方。',
  caseCode: '显示这件事的查询码',
  code: '窗口登录码',
  byPhone: '用手机号登录',
}

const en: typeof zh = {
  noPhoneCodes: 'This district does not send codes to phones yet.',
  how: 'Take your identity document to the community service centre, and ask for a window code of twelve digits.',
  limits: `${EN_LIMITS} For those, sign in by phone or go to the window.`,
  limitsWithoutCodes: `${EN_LIMITS} For those, go to the window.`,
  unconfirmed:
    'Your community has added or changed your number. Any earlier confidential reports stay hidden until you show your identity document to the guidance centre.',
  paperOnly:
    'Your number was changed recently, so you cannot vote online yet. Vote on paper, or show your identity document to the guidance centre.',
  missing: 'Missing one of your reports?',
  sharedPhone:
    'Several people have this number, so confidential reports, disputes and other private matters show only on the device that sent them. Everybody on a shared phone gets this note. To open one here, enter its lookup code. Without it, take your identity document to the service centre or the guidance centre and ask for a window code; you need give no reason.',
  eitherCode: 'Lookup code or window code',
  openMatters: 'Open',
  opened: 'Done. Signing out on this device hides private matters again.',
  onlyHere:
    'Several people have this number. This matter shows only on this device, until you sign out. After that, or elsewhere, you need its lookup code. Keep the code where nobody else finds it.',
  caseCode: 'Show its lookup code',
  code: 'Window code',
  byPhone: 'Sign in by phone',
}

export const t = bilingual(zh, en)
