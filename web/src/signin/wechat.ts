import { api } from '../api/client'
import { uuid } from '../lib/uuid'
import { navigate } from '../router/router'
import { deviceName } from '../session/device'
import { startSession } from '../session/session'

const AUTHORIZE = 'https://open.weixin.qq.com/connect/oauth2/authorize'

/**
 * Sign in whoever has linked WeChat: go there, which asks nothing, and come back with a code. It is tried once in a
 * window, and not after signing out.
 */
export async function signInByWechat(appid: string): Promise<void> {
  const { state, page } = JSON.parse(sessionStorage.wechat ?? '{}')
  const answer = new URLSearchParams(location.search)
  if (!sessionStorage.wechat) {
    const begun = { state: uuid().replace(/-/g, ''), page: location.pathname + location.hash }
    sessionStorage.wechat = JSON.stringify(begun)
    const asked = { appid, redirect_uri: `${location.origin}/`, response_type: 'code', scope: 'snsapi_base' }
    location.replace(`${AUTHORIZE}?${new URLSearchParams({ ...asked, state: begun.state })}#wechat_redirect`)
  } else if (state && answer.get('state') === state) {
    sessionStorage.wechat = '{}'
    history.replaceState(null, '', page)
    navigate(page, 'replaceState')
    const body = { authorization_code: answer.get('code') ?? '', device: deviceName() }
    await startSession((await api.post('/sessions/wechat', body)).account)
  }
}
