/** Who reads a text. The server declares it in `contracts/readers.py`. */
export type Readers =
  'department' | 'centre' | 'order' | 'staff' | 'handlers' | 'reporter' | 'parties' | 'merged' | 'public'

/** The props that all fields share. Other attributes, such as `required` and `maxlength`, go to the control. */
export interface FieldProps {
  label: string
  /** The field's name in the request, so that the server's errors appear under it. */
  name?: string | undefined
  hint?: string | undefined
  /** Who will read the text; shown to staff under the field. The generated limits include it. */
  readers?: Readers | undefined
  /** The error of a required field that is left empty, if it needs more than the usual words. */
  missingText?: string | undefined
  /** Marks the label as optional. */
  optional?: boolean
  /** Only screen readers get the label. */
  hideLabel?: boolean
  id?: string | undefined
  class?: string | object | undefined
}

export interface Option<Value = string> {
  value: Value
  label: string
}

/** A list of options, or labels by value as the word lists have them. */
export type Options<Value> = readonly Option<Value>[] | Readonly<Record<string, string>>

export const toOptionList = (options: Options<unknown> = []): Option<unknown>[] =>
  Array.isArray(options) ? options : Object.entries(options).map(([value, label]) => ({ value, label }))
