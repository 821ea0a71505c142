import { bilingual } from '../words/words'

const zh = {
  passwordHow: (least: number) => `至少${least}个字符，可以用一句话`,
  showPassword: '显示密码',
  hasChanged: '内容已有变化，这次没有提交。您填的都还在，请看一下最新进展，仍需要的话再提交一次。',
  needsNetwork: '这一步要联网。填写的内容会保留，请在有网络时再提交。',
  notSure: '还不知道是否办成。请再按一次，不会重复办理。',
  optional: '可不填',
  chooseFile: '选择文件',
  chooseAnotherFile: '重新选择文件',
  atLeast: (n: number): string => `请至少写${n}个字。`,
  atMost: (n: number): string => `请至多写${n}个字。`,
  needed: '请填写。',
  alreadyReceived: '这份内容之前已经提交成功，之后的改动没有保存。请先查看已提交的那份；确实要再提交一份，请再按一次。',
  signInAndRetry: '请重新登录后再提交，填写的内容都还在。',
  chooseOne: '请选择。',
  tickToContinue: '请勾选这一项。',
  malformed: '格式不对，请检查。',
  notBefore: (limit: string): string => `不能早于${limit}。`,
  notAfter: (limit: string): string => `不能晚于${limit}。`,
  notBelow: (limit: string): string => `不能小于${limit}。`,
  notAbove: (limit: string): string => `不能大于${limit}。`,
  hasNumber: (found: string[]): string => `${found.join('、')}像是电话或身份证号，发布后人人可见。如属个人，请先删去。`,
  cancel: '取消',
}

const en: typeof zh = {
  passwordHow: least => `At least ${least} characters. A sentence is fine.`,
  showPassword: 'Show password',
  hasChanged:
    'This has changed, so nothing was sent. What you typed is still here: look at what is new, and send it again if need be.',
  needsNetwork: 'This step needs a network. What you enter is kept; send it once you are back online.',
  notSure: 'We do not know yet whether this worked. Press again: it is never done twice.',
  optional: 'optional',
  chooseFile: 'Choose a file',
  chooseAnotherFile: 'Choose another file',
  atLeast: n => `Write at least ${n} characters.`,
  atMost: n => `Write at most ${n} characters.`,
  needed: 'This is needed.',
  alreadyReceived:
    'This form was already received, without your later changes. Check what was saved, or press again to send it a second time.',
  signInAndRetry: 'Sign in again, then send this. Nothing that you entered is lost.',
  chooseOne: 'Choose one.',
  tickToContinue: 'Tick this box to continue.',
  malformed: 'This is not in the right format.',
  notBefore: limit => `Choose ${limit} or later.`,
  notAfter: limit => `Choose ${limit} or earlier.`,
  notBelow: limit => `Enter ${limit} or more.`,
  notAbove: limit => `Enter ${limit} or less.`,
  hasNumber: found => `Everybody will see ${found.join(', ')}. Remove any private phone or identity number first.`,
  cancel: 'Cancel',
}

export const t = bilingual(zh, en)
