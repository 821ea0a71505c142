/** Return whether a text is shorter than its limit in `lengths.ts`. Services do not count the blanks around it. */
export const isTooShort = (text: string, { minlength }: { minlength: number }): boolean =>
  text.trim().length < minlength
