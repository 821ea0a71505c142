/** Whether this is the browser of WeChat or WeCom on a phone, which cannot print, save files or open a map app. */
export const isInsideWechat = /micromessenger/i.test(navigator.userAgent) && /mobile/i.test(navigator.userAgent)
