/** Convert full-width characters to ordinary ones, and remove the invisible characters that pasted text may have. */
export const foldWidth = (text: string): string => text.replace(/\p{Cf}/gu, '').normalize('NFKC')
