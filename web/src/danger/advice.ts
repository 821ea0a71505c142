import { SIGNS, t } from './words'

/** Return what to do about each danger that a text names. It needs no network, and nothing typed leaves the device. */
export const adviceFor = (text: string): string =>
  (Object.keys(SIGNS) as (keyof typeof SIGNS)[])
    .filter(kind => SIGNS[kind].test(text))
    .map(kind => t.advice[kind])
    .join(' ')
