import { bilingual } from '../../words/words'

const zh = {
  restored: (at: string) => `系统已于${at}从备份恢复。`,
  lostSince: (since: string) => `${since}到恢复之前录入和办理的内容可能已经丢失，请核对后补录。`,
  lost: '恢复之前一段时间录入和办理的内容可能已经丢失，请向运维人员问明起止时间，核对后补录。',
  understood: '知道了',
}

const en: typeof zh = {
  restored: at => `The system was restored from a backup on ${at}. `,
  lostSince: since => `Work done between ${since} and then may be lost. Check yours, and enter it again.`,
  lost: 'Work done shortly before may be lost. Ask the operator since when, check yours, and enter it again.',
  understood: 'Understood',
}

export const t = bilingual(zh, en)
