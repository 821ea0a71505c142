import type { Doorstep } from '../../api/types'
import type { Submission } from '../../outbox/outbox'
import { account } from '../../session/session'
import { t } from './words'

/** Return the report of what a grid worker has heard at a home, or on the way. */
export const reportOf = (heard: string, home: Doorstep | undefined, confidential: boolean): Submission<'/cases'> => ({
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
  isPrivate: confidential,
  times: { occurred_at: Date.now() },
})
