import { bilingual } from '../words/words'

const zh = {
  signedOutEverywhere:
    '社区更改了登记信息，或为您退出了登录。请用登记的手机号重新登录；收不到验证码，请联系社区服务中心。',
  accountClosed: '账号已停用，本机保存的资料已清除。如有疑问，请联系社区服务中心或管理员。',
}

const en: typeof zh = {
  signedOutEverywhere:
    'Your community has changed your record or signed you out. Sign in with the phone number on record. If no code arrives, ask the service centre.',
  accountClosed:
    'This account is closed, and its data has been deleted from this device. If that is a surprise, ask the service centre or your administrator.',
}

/** What the sign-in page tells somebody whose sessions were ended. */
export const t = bilingual(zh, en)
