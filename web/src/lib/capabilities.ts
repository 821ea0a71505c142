/** Whether this is the browser of WeChat or WeCom on a phone. */
export const isInsideWechat = /micromessenger/i.test(navigator.userAgent) && /mobile/i.test(navigator.userAgent)

// WeChat has the APIs for these, but they do nothing or cannot be relied on there.
export const canPrint = !isInsideWechat
export const canDownload = !isInsideWechat
export const canReadAloud = !isInsideWechat && 'speechSynthesis' in self
export const canStartOffline = !isInsideWechat && 'serviceWorker' in navigator
