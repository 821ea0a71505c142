const MOST_TABS = 6
/** These stay in sight whatever else somebody has to do, and those go under "more" first. */
const ALWAYS = ['cases', 'search', 'cockpit']
const SELDOM = ['announcements', 'imports', 'papers', 'grids']

const rankOf = ({ name }: { name: string }): number => (ALWAYS.includes(name) ? 0 : SELDOM.includes(name) ? 2 : 1)

/** Divide somebody's desks into at most six tabs and the rest. Both keep their order, and each desk stands once. */
export function tabsOf<Desk extends { name: string; to: string }>(desks: Desk[]): { tabs: Desk[]; more: Desk[] } {
  const once = desks.filter((desk, at) => desks.findIndex(({ to }) => to === desk.to) === at)
  const [first, ...others] = once
  const shown = [first, ...others.sort((one, other) => rankOf(one) - rankOf(other))].slice(0, MOST_TABS)
  return { tabs: once.filter(desk => shown.includes(desk)), more: once.filter(desk => !shown.includes(desk)) }
}
