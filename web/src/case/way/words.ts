// 办理方式, apart from the case's words: triage shows it before those have loaded.
import { bilingual } from '../../words/words'

const zh = {
  handling: '办理方式',
  onSite: '现场处置',
  written: '书面答复',
  writtenHow: '不需要照片和现场核查，答复后直接回访。',
}

const en: typeof zh = {
  handling: 'Handling',
  onSite: 'On site',
  written: 'Written answer',
  writtenHow: 'It needs no photo or check on site. The return visit follows the answer.',
}

export const wayWords = bilingual(zh, en)
