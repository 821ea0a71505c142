import { shallowRef } from 'vue'
import { zh } from './zh'

export type Words = typeof zh
export type Language = 'zh-CN' | 'en'

const currentWords = shallowRef<Words>(zh)

/** The district's own name for its centre, if it has one. */
export const centreName = shallowRef<string>()

/** Put the centre's own name into a text, or into the texts that a function or a list gives. */
export const withCentre = <Texts>(texts: Texts): Texts =>
  !centreName.value || !texts
    ? texts
    : typeof texts === 'string'
      ? (texts.split(zh.centre).join(centreName.value) as Texts)
      : texts instanceof Object
        ? new Proxy(texts, {
            get: (list, name) => withCentre(Reflect.get(list, name)),
            apply: (text, list, values) => withCentre(Reflect.apply(text as () => unknown, list, values)),
          })
        : texts

/** Every text that is shown, in the reader's language. */
export const words = new Proxy({} as Words, { get: (_, name: keyof Words) => withCentre(currentWords.value[name]) })

export async function setLanguage(language: Language): Promise<void> {
  currentWords.value = language === 'en' ? (await import('./en')).en : zh
  document.documentElement.lang = localStorage.language = language
}

export const inChinese = (): boolean => currentWords.value === zh

/** Return the texts of a page with a word list of its own, in the reader's language. */
export const bilingual = <List extends object>(chinese: List, english: List): List =>
  new Proxy(chinese, { get: (_, name) => withCentre(Reflect.get(inChinese() ? chinese : english, name)) })

/** Return the name of a code in the reader's language, or the code itself. */
export const named = (
  names: Record<string, { zh: string; en: string }> | undefined,
  code: string | null | undefined,
): string => names?.[code ?? '']?.[inChinese() ? 'zh' : 'en'] ?? code ?? ''

/** Return a name in the reader's language, after its street's if another place has the same. */
export const nameOf = (named: { name_zh: string; name_en: string; qualifier?: string } | undefined): string =>
  named ? (named.qualifier ?? '') + (inChinese() ? named.name_zh : named.name_en) : ''

/** Pick the reader's language from a bilingual text of the API. */
export const localized = (name: { zh: string; en: string } | null | undefined): string =>
  name?.[inChinese() ? 'zh' : 'en'] ?? ''
