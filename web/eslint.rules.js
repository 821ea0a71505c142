// The client's own lint rules. Each refuses some syntax, in scripts and in templates.
import { readFileSync } from 'node:fs'

const read = path => readFileSync(new URL(`../${path}`, import.meta.url), 'utf8')

const refuse = (message, selectors) => ({
  create(context) {
    const visitor = { [selectors.join()]: node => context.report({ node, message }) }
    return context.sourceCode.parserServices.defineTemplateBodyVisitor?.(visitor, { ...visitor }) ?? visitor
  },
})

/** Select the strings, parts of template strings and values of attributes that match a pattern. */
const strings = pattern => [
  `Literal[value=${pattern}]`,
  `TemplateElement[value.raw=${pattern}]`,
  `VLiteral[value=${pattern}]`,
]
const attribute = name => `VAttribute:matches([key.name=${name}], [key.name.name="bind"][key.argument.name=${name}])`
/** Leave out what is only compared with, and classes and styles. */
const shown = selector => `${selector}:not(BinaryExpression[operator=/==/] > *):not(${attribute(/^(class|style)$/)} *)`

const CHINESE = /[\u3400-\u9fff]/
const ENGLISH = /[A-Za-z]{2} [A-Za-z]{2}|^[A-Z][a-z]+[.!?…]?$/
const LETTER = /\p{L}/u
const USE_WORDS = 'Put the text into a words.ts, in both languages.'

const glossary = read('docs/reference/glossary.md')
const ruledOut = pattern => [...glossary.matchAll(pattern)].flatMap(([, words]) => words.split(/, |、/)).join('|')
// Only rows that rule out words in both languages count, and somebody who comes late has missed no time limit.
const ENGLISH_RIVALS = `(?<!\\b(too|came|comes?|arrives?) )\\b(${ruledOut(/\(never (.+?)\).*\(不用/g)})\\b`

const categoryCodes = read('services/registry/data/categories.csv').match(/^\d{4}(?=,)/gm)

export default {
  rules: {
    'no-chinese': refuse(USE_WORDS, strings(CHINESE).map(shown)),
    'no-bare-text': refuse(USE_WORDS, [
      ...strings(ENGLISH).map(shown),
      `VText[value=${LETTER}]`,
      ...strings(LETTER).map(each => shown(`VElement > VExpressionContainer ${each}`)),
      'VAttribute[key.name=/^(alt|aria-description|aria-label|label|placeholder|title)$/] > VLiteral[value=/./]',
    ]),
    'glossary-terms': refuse(
      'Use the term of docs/reference/glossary.md.',
      strings(new RegExp(`${ENGLISH_RIVALS}|${ruledOut(/\(不用(.+?)\)/g)}`, 'i')),
    ),
    'no-own-limits': refuse('Take the limit from api/lengths.ts: v-bind="ReportCaseLimits.text".', [
      `${attribute(/^m(in|ax)length$/)} :matches(Literal, VLiteral)[value=/^\\d/]`,
      `${attribute(/^m(in|ax)length$/)} Literal[raw=/^\\d/]`,
      'Property[key.name=/^m(in|ax)length$/] > Literal.value',
      'BinaryExpression[operator=/[<>]/][left.property.name="length"][left.object.callee.property.name="trim"]' +
        ':matches([right.value>0], [right.name=/^[A-Z_]+$/])',
      'VariableDeclarator[id.name=/_CHARACTERS$/]',
      ...strings(/\d ?(个字|characters)/),
    ]),
    'no-category-codes': refuse(
      'A district may use the code of a standard category for anything. Ask for its purpose.',
      strings(new RegExp(`(^|['":])(${categoryCodes.join('|')})($|['"])`)),
    ),
    'shared-tabs': refuse('Use ui/Tabs.vue.', [
      `${attribute('"role"')} VLiteral[value=/^tab/]`,
      `${attribute('"aria-current"')} Literal[value="page"]`,
    ]),
  },
}
