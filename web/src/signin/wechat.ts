import { api } from '../api/client'
import { uuid } from '../lib/uuid'
import { navigate } from '../router/router'
import { deviceName } from '../session/device'
import { startSession } from '../session/session'

const AUTHORIZE_URL = 'https://open.weixin.qq.com/connect/oauth2/authorize'

/** Sign in a linked account through WeChat's silent OAuth redirect. Tried once per tab, and not after signing out. */
export async function signInByWechat(appid: string): Promise<void> {
  const { state, page } = JSON.parse(sessionStorage.wechat ?? '{}')
  const query = new URLSearchParams(location.search)
  if (!sessionStorage.wechat) {
    const attempt = { state: uuid().replace(/-/g, ''), page: location.pathname + location.hash }
    sessionStorage.wechat = JSON.stringify(attempt)
    const parameters = { appid, redirect_uri: `${location.origin}/`, response_type: 'code', scope: 'snsapi_base' }
    location.replace(`${AUTHORIZE_URL}?${new URLSearchParams({ ...parameters, state: attempt.state })}#wechat_redirect`)
  } else if (state && query.get('state') === state) {
    sessionStorage.wechat = '{}'
    history.replaceState(null, '', page)
    navigate(page, 'replaceState')
    const body = { authorization_code: query.get('code') ?? '', device: deviceName() }
    await startSession((await api.post('/sessions/wechat', body)).account)
  }
}
