import { bilingual } from '../../words/words'

const zh = {
  print: '微信里不能打印。可以截图保存这一页；要打印，请点右上角的“…”，选“在浏览器打开”。',
  save: '微信里不能保存文件。请点右上角的“…”，选“在浏览器打开”，登录后再下载。',
}

const en: typeof zh = {
  print: 'WeChat cannot print. Take a screenshot, or tap “…” at the top and open this page in your browser.',
  save: 'WeChat cannot save files. Tap “…” at the top, open this page in your browser, and sign in there.',
}

/** What to do where WeChat's browser would do nothing. */
export const t = bilingual(zh, en)
