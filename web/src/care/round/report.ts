import type { Doorstep } from '../../api/types'
import type { Submission } from '../../outbox/outbox'
import { account } from '../../session/session'
import { t } from './words'

/** Build the outbox submission that reports a diary entry's text as a case. */
export const buildDiaryReport = (
  heard: string,
  home: Doorstep | undefined,
  confidential: boolean,
): Submission<'/cases'> => ({
  kind: 'report',
  path: '/cases',
  title: confidential ? t.confidentialEntry : heard,
  body: {
    grid: home?.grid ?? account.value?.grid ?? null,
    text: heard,
    category: null,
    channel: 'app',
    ...(home && { household: home.code, address: home.name_zh }),
    ...(confidential && { confidential }),
  },
  times: { occurred_at: Date.now() },
})
