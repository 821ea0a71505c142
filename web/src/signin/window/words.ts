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
  code: 'Window code',
  byPhone: 'Sign in by phone',
}

export const t = bilingual(zh, en)
