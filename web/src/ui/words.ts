import { bilingual } from '../words/words'

const zh = {
  keyNames: { arrowdown: '↓', arrowup: '↑', enter: 'Enter', escape: 'Esc', ctrl: 'Ctrl' } as Record<string, string>,
}

const en: typeof zh = {
  keyNames: { arrowdown: '↓', arrowup: '↑', enter: 'Enter', escape: 'Esc', ctrl: 'Ctrl' },
}

export const t = bilingual(zh, en)
