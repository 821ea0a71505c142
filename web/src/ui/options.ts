/** Return the options of `Chips` or `Tabs` for a table of names by value. */
export const toOptions = <Value extends string>(names: Record<Value, string>): { value: Value; name: string }[] =>
  (Object.keys(names) as Value[]).map(value => ({ value, name: names[value] }))
