import { bilingual } from '../words/words'

const zh = {
  keyNames: { arrowdown: '↓', arrowup: '↑', enter: 'Enter', escape: 'Esc', ctrl: 'Ctrl' } as Record<string, string>,
  moreActions: '其他操作',
}

const en: typeof zh = {
  keyNames: { arrowdown: '↓', arrowup: '↑', enter: 'Enter', escape: 'Esc', ctrl: 'Ctrl' },
  moreActions: 'Other actions',
}

export const t = bilingual(zh, en)
