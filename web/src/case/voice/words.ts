import { bilingual } from '../../words/words'

const zh = {
  recording: (n: number): string => `第${n}段录音`,
  seconds: (n: number): string => `${n}秒`,
  cannotPlay: '录音没有加载出来，点此重试',
  line: '录音里说了什么',
  lineHow: '请先听录音，里面可能有险情。写下的话会检查有无生命危险。',
  lineHowConfidential: '请先听录音，里面可能有险情。这是保密件：部门听不到录音，也看不到这段话，只能看到转办稿。',
  lineByMachine: '录音里说了什么（机器转写，可能有误）',
  byMachine: '机器转写，可能有误：',
  checkTranscript: '请核对，有错直接改；拿不准就听录音。',
  goesWithCategory: '分类时一并记下。有错直接改，改完按回车。',
  incomplete: '有的录音没有转写，请听完补上。',
  needsLine: '请写一句话；听不清的，就写“听不清”。',
  save: '记下',
}

const en: typeof zh = {
  recording: n => `Recording ${n}`,
  seconds: n => `${n} s`,
  cannotPlay: 'The recording did not load. Try again',
  line: 'What the recording says',
  lineHow: 'Listen first: it may tell of a danger. Your words are checked for one.',
  lineHowConfidential:
    'Listen first: it may tell of a danger. This is confidential: the department gets neither the recording nor these words, only the version that you write for it.',
  lineByMachine: 'What the recording says (by machine, may be wrong)',
  byMachine: 'By machine, may be wrong:',
  checkTranscript: 'Check it and correct it here. If in doubt, listen.',
  goesWithCategory: 'Saved when you classify. After a correction, press Enter.',
  incomplete: 'A recording has no transcript. Listen to it, and add what it says.',
  needsLine: 'Write one sentence. If you cannot make it out, say so.',
  save: 'Write it down',
}

/** The texts about recordings, for those who hear them. */
export const t = bilingual(zh, en)
