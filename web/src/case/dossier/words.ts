import { bilingual } from '../../words/words'

const zh = {
  download: '下载案卷',
  making: '正在整理案卷…',
  title: (number: string): string => `案卷 ${number}`,
  made: (when: string, who: string): string => `${when}由${who}导出。时间均为北京时间。`,
  state: '状态',
  coHandlers: '协办',
  score: '评价',
  noScore: '没有评价',
  merged: '并入的案件',
  report: '上报内容',
  confidential: '保密件：以下是原文，不得交给被反映的单位和个人。',
  redacted: '保密件：以下是转办稿，原文请向督查员调阅。',
  when: '时间',
  who: '经办',
  what: '事项',
  evidence: '佐证',
  noEvidence: '没有佐证。',
  hash: (hash: string): string => `SHA-256 ${hash}`,
  lost: '文件已不在系统中，只留有校验值。',
  saveFile: '保存这份文件',
  sealedText:
    '以下内容供技术人员核对封存值，以确认归档记录未被改动，阅卷时可以略过。封存值是一个零字节加下面这段文字的SHA-256：',
  notSealed: '本案尚未归档，还没有封存值，内容可能还会变化。',
}

const en: typeof zh = {
  download: 'Download dossier',
  making: 'Making the dossier…',
  title: number => `Dossier ${number}`,
  made: (when, who) => `Made by ${who} on ${when}. All times are Beijing time.`,
  state: 'State',
  coHandlers: 'Co-handlers',
  score: 'Score',
  noScore: 'None was given',
  merged: 'Merged cases',
  report: 'The report',
  confidential: 'Confidential. This is the original: do not give it to anybody whom it concerns.',
  redacted: 'Confidential. This is the redaction; an inspector can read the original.',
  when: 'When',
  who: 'Who',
  what: 'What',
  evidence: 'Evidence',
  noEvidence: 'There is none.',
  hash: hash => `SHA-256 ${hash}`,
  lost: 'The file is no longer stored; only its hash is.',
  saveFile: 'Save this file',
  sealedText:
    'Readers can skip the rest. It lets a technician recompute the seal to confirm that the archived record is unchanged. The seal is the SHA-256 of a zero byte followed by this text:',
  notSealed: 'The case is not archived yet, so it has no seal and can still change.',
}

/** The texts of a dossier. */
export const t = bilingual(zh, en)
