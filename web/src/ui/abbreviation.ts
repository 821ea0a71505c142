/** Return whether Chinese characters stand in a name in their order, as 住建局 does in 住房和城乡建设局. */
export const abbreviates = (typed: string, name: string): boolean =>
  /^\p{Script=Han}{2,8}$/u.test(typed) && new RegExp(`^${[...typed].join('.*')}`, 'u').test(name)
