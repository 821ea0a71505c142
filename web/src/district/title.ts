import { shallowRef } from 'vue'
import { inChinese, withCentre } from '../words/words'

/** The server's bilingual sentences. They are rare, so they load on first use. */
const fixedSentences = shallowRef<string[]>()

/** If a text is one of the server's bilingual sentences, or its start, return the reader's half. */
export function inOneLanguage(text: string, sentences = fixedSentences.value): string {
  // The kind of a danger may stand before the sentence.
  const [kind] = /^【[^】]*】/.exec(text) ?? []
  if (kind) return kind + inOneLanguage(text.slice(kind.length), sentences)
  const chineseLength = text.indexOf('。 ') + 1
  if (!chineseLength) return text
  if (!sentences) void import('../words/stored').then(({ SENTENCES }) => (fixedSentences.value = SENTENCES))
  // Until the list of fixed sentences has loaded, assume that Chinese followed by English is one of them.
  const looksFixed = /^[A-Z][ -~]+$/.test(text.slice(chineseLength + 1))
  const sentence = sentences ? sentences.find(each => each.startsWith(text)) : looksFixed && text
  if (!sentence) return text
  return inChinese() ? withCentre(sentence.slice(0, chineseLength)) : sentence.slice(chineseLength + 1)
}
