import { path } from '../router/router'
import { account } from '../session/session'
import { inChinese } from '../words/words'

/** Return the address of the open screen's section in the manual. The gateway knows which one that is. */
export const manualUrl = (): string =>
  `/public/manual/?screen=${path.value}&roles=${account.value?.roles.join() ?? ''}&lang=${inChinese() ? 'zh' : 'en'}`
