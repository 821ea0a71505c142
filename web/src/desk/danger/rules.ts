import type { DangerRules, WordList } from '../../api/types'

/** The rules as they are typed: several lines in one text, a list as `name: words`. */
export interface RulesForm {
  rules: { name: string; category: string[]; lines: string; public?: boolean | null }[]
  lists: string
  misspellings: string
  context: DangerRules['context']
  /** Whether dangers are also recognised by their likeness to examples. */
  examples: boolean
  /** At most one code, in an array because the picker takes one. The same goes for a rule's category. */
  category: string[]
}

const COLON = /[:：]/
const splitLines = (text: string): string[] =>
  text
    .split('\n')
    .map(line => line.trim())
    .filter(Boolean)
const formatLists = (lists: WordList[]): string => lists.map(({ name, words }) => `${name}：${words}`).join('\n')

function parseLists(text: string): WordList[] {
  return splitLines(text).map(line => {
    const [name, ...words] = line.split(COLON)
    return { name: name!.trim(), words: words.join('、').trim() }
  })
}

export const toRulesForm = ({ rules, lists, misspellings, context, examples, category }: DangerRules): RulesForm => ({
  rules: rules.map(each => ({
    name: each.name,
    category: each.category ? [each.category] : [],
    lines: each.lines.join('\n'),
    public: each.public ?? null,
  })),
  lists: formatLists(lists),
  misspellings: formatLists(misspellings),
  context: { ...context },
  examples,
  category: category ? [category] : [],
})

export const parseRulesForm = ({
  rules,
  lists,
  misspellings,
  context,
  examples,
  category,
}: RulesForm): DangerRules => ({
  rules: rules.map(each => ({
    name: each.name.trim(),
    category: each.category[0] ?? null,
    lines: splitLines(each.lines),
    ...(each.public != null && { public: each.public }),
  })),
  lists: parseLists(lists),
  misspellings: parseLists(misspellings),
  context,
  examples,
  category: category[0] ?? null,
})

/** Return the first line of a list that has no name, or no words. */
export const findIncompleteLine = ({ lists, misspellings }: RulesForm): string | undefined =>
  splitLines(`${lists}\n${misspellings}`).find(line => parseLists(line).some(({ name, words }) => !name || !words))
