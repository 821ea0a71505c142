import { bilingual } from '../words/words'

const zh = {
  signedOutEverywhere:
    '社区更改了登记信息，或为您退出了登录。请用登记的手机号重新登录；收不到验证码，请联系社区服务中心。',
  accountClosed: '账号已停用，本机保存的资料已清除。如有疑问，请联系社区服务中心或管理员。',
  publicSite: '公开数据和公示',
  asResident: '居民',
  residentSignIn: '居民登录',
  asStaff: '工作人员',
  phone: '手机号',
  windowCode: '用窗口领取的码',
  whichOfYou: '这个手机号有几人共用，您是哪一位？',
  bornIn: (year: number): string => `${year}年生`,
  idNumberEnd: '证件号码后四位（不投票可不填）',
  codeSent: '验证码已发出，10分钟内有效。',
  codeSentAgain: '已重新发送，请填最新的验证码。',
  codeForRegistered: '今天只能给登记过的号码发验证码了。收不到的话，不留手机号也能反映问题。',
  sendCodeAgain: '重新获取验证码',
  reportAsGuest: '反映问题，不用登录',
  code: '验证码',
  login: '账号',
  password: '密码',
  signInWith: (provider: string): string => `用${provider}登录`,
  unsentDeleted: (n: number): string => `有${n}条内容还没发送，已一并删除。仍需办理的，请告知社区服务中心。`,
}

const en: typeof zh = {
  signedOutEverywhere:
    'Your community has changed your record or signed you out. Sign in with the phone number on record. If no code arrives, ask the service centre.',
  accountClosed:
    'This account is closed, and its data has been deleted from this device. If that is a surprise, ask the service centre or your administrator.',
  publicSite: 'Public data and notices',
  asResident: 'Residents',
  residentSignIn: 'Resident sign-in',
  asStaff: 'Staff',
  phone: 'Phone number',
  windowCode: 'Use a window code',
  whichOfYou: 'Several people have this phone. Who are you?',
  bornIn: (year: number): string => `born in ${year}`,
  idNumberEnd: 'Last four characters of your identity number (needed to vote)',
  codeSent: 'The code is on its way, and is valid for ten minutes.',
  codeSentAgain: 'A new code is on its way. Enter the latest one.',
  codeForRegistered: 'Only registered numbers still get a code today. If none comes, you can report without a number.',
  sendCodeAgain: 'Send a new code',
  reportAsGuest: 'Report without signing in',
  code: 'Code',
  login: 'Account',
  password: 'Password',
  signInWith: provider => `Sign in with ${provider}`,
  unsentDeleted: n =>
    `${n === 1 ? '1 unsent item was' : `${n} unsent items were`} deleted too. Tell the service centre about anything that still needs doing.`,
}

/** The texts that only signing in needs. */
export const t = bilingual(zh, en)
