import { bilingual } from '../words/words'

const zh = {
  passwordHow: (least: number) => `至少${least}个字符，可以用一句话`,
  showPassword: '显示密码',
}

const en: typeof zh = {
  passwordHow: least => `At least ${least} characters. A sentence is fine.`,
  showPassword: 'Show password',
}

export const t = bilingual(zh, en)
