// Write the length limits and the readers of the API's text fields as constants, since generated types hold no values:
// node scripts/lengths.mjs openapi.json lengths.ts
import { readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

/** The schemas of signing in and reporting get a module of their own, so that a first visit loads no others. */
const FIRST = ['CodeSignIn', 'Credentials', 'NewPassword', 'ReportCase']

const [, , from, to] = process.argv
const {
  paths,
  components: { schemas },
} = JSON.parse(readFileSync(from, 'utf8'))

/** Return the length of a text, or of each text in a list, as attributes of an input. The service's own limit counts first. */
function lengthOf(schema) {
  const text = schema.items ?? schema.anyOf?.[0] ?? schema
  const minlength = text['x-minLength'] ?? text.minLength ?? 0
  const maxlength = text['x-maxLength'] ?? text.maxLength
  const readers = text['x-readers'] ? `, readers: '${text['x-readers']}' as const` : ''
  return maxlength && `{ minlength: ${minlength}, maxlength: ${maxlength}${readers} }`
}

/** One constant for each schema, so that a page loads only the limits that it uses. */
function limitsOf(name, fields) {
  const lines = fields
    .filter(([, schema]) => lengthOf(schema))
    .map(([field, schema]) => `  ${field}: ${lengthOf(schema)},\n`)
  return lines.length ? [`export const ${name}Limits = {\n${lines.join('')}}\n`] : []
}

const pascalCase = name => name.replace(/(?:^|_)(\w)/g, (_, letter) => letter.toUpperCase())
const queryOf = ({ parameters = [] }) =>
  parameters.filter(each => each.in === 'query').map(({ name, schema }) => [name, schema])
const operations = Object.values(paths).flatMap(({ get }) => get ?? [])

const limits = [
  ...Object.entries(schemas).flatMap(([name, { properties = {} }]) => limitsOf(name, Object.entries(properties))),
  ...operations.flatMap(operation => limitsOf(`${pascalCase(operation.operationId)}Query`, queryOf(operation))),
]
const write = (file, parts) =>
  writeFileSync(file, ['// Made by `npm run generate` from the OpenAPI document. Do not edit.\n', ...parts].join('\n'))
const isFirst = constant => FIRST.some(name => constant.startsWith(`export const ${name}Limits `))
write(join(dirname(to), 'firstLengths.ts'), limits.filter(isFirst))
write(to, ["export * from './firstLengths'\n", ...limits.filter(each => !isFirst(each))])
