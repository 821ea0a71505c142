const BROWSERS = {
  WeChat: /MicroMessenger/,
  Edge: /Edg/,
  Firefox: /Firefox|FxiOS/,
  Chrome: /Chrome|CriOS/,
  Safari: /Safari/,
}
const SYSTEMS = {
  iPhone: /iPhone/,
  iPad: /iPad/,
  Android: /Android/,
  Windows: /Windows/,
  Mac: /Macintosh/,
  Linux: /Linux/,
}

/** Name this device for the list of sessions: `Chrome, Android`. */
export function deviceName(): string {
  const browserAndSystem = [BROWSERS, SYSTEMS].map(
    patterns => Object.entries(patterns).find(([, pattern]) => pattern.test(navigator.userAgent))?.[0],
  )
  return browserAndSystem.filter(Boolean).join(', ') || 'Web'
}
