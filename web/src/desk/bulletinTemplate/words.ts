import { bilingual } from '../../words/words'

const zh = {
  title: '通报模板',
  how: '通报的版式和固定文字来自一份 Word 模板。下载后用 Word 或 WPS 修改，再上传。花括号里的标记由系统填写，请保留。',
  manual: '修改方法和字段表',
  builtIn: '现在用的是内置模板。',
  own: (when: string): string => `现在用的是本区的模板，${when}上传。`,
  frozen: '已锁定的月份仍用锁定时的模板。',
  download: '下载现用模板',
  upload: '上传新模板',
  checking: '正在用示例数据试填……',
  tooLarge: '模板不能超过2 MB，请压缩图片，不要嵌入字体。',
  replaced: '已换用新模板。',
  restore: '恢复内置模板',
  restored: '已恢复内置模板。本区原来的模板已下载到这台电脑，需要时可以重新上传。',
}

const en: typeof zh = {
  title: 'Bulletin template',
  how: 'The bulletin gets its layout and fixed sentences from a Word template. Download it, edit it in Word or WPS, and upload it. Keep the marks in braces, which the system fills in.',
  manual: 'How to edit it, and its fields',
  builtIn: 'The built-in template is in use.',
  own: when => `The district’s own template is in use, uploaded on ${when}.`,
  frozen: 'A frozen month keeps the template that it was frozen with.',
  download: 'Download the current template',
  upload: 'Upload a new template',
  checking: 'Trying it with sample figures…',
  tooLarge: 'A template has at most 2 MB. Use smaller pictures, and embed no fonts.',
  replaced: 'The new template is in use.',
  restore: 'Go back to the built-in template',
  restored: 'The built-in template is back. Yours was downloaded to this computer, so you can upload it again.',
}

/** The texts of the page that replaces the bulletin's template. */
export const t = bilingual(zh, en)
