import { bilingual } from '../../words/words'

const ZH_LIMITS =
  '用窗口登录码登录，只能上报和查看办理进展。因为工作人员也见过这个码，所以不能投票，看不到个人资料和另外提交的保密件。'
const EN_LIMITS =
  'With a window code you can only report and follow reports. A clerk has seen the code too, so you cannot vote, or read your data or confidential reports made elsewhere.'

const zh = {
  noPhoneCodes: '本区还没有开通短信验证码。',
  how: '请带身份证件到社区服务中心，领取12位的窗口登录码。',
  limits: `${ZH_LIMITS}这些事项请用手机验证码登录，或到窗口办理。`,
  limitsWithoutCodes: `${ZH_LIMITS}这些事项请到窗口办理。`,
  code: '窗口登录码',
  byPhone: '用手机号登录',
}

const en: typeof zh = {
  noPhoneCodes: 'This district does not send codes to phones yet.',
  how: 'Take your identity document to the community service centre, and ask for a window code of twelve digits.',
  limits: `${EN_LIMITS} For those, sign in by phone or go to the window.`,
  limitsWithoutCodes: `${EN_LIMITS} For those, go to the window.`,
  code: 'Window code',
  byPhone: 'Sign in by phone',
}

export const t = bilingual(zh, en)
