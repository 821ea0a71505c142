interface Named {
  name: string
  building: string
  bornIn: number
}

/** Return what tells a candidate from namesakes: the building, with the year of birth if they share that too. */
export function markOf(one: Named, all: Named[], born: (year: number) => string): string {
  const namesakes = all.filter(each => each !== one && each.name === one.name)
  if (!namesakes.length) return ''
  const isEnough = one.building && namesakes.every(each => each.building !== one.building)
  return isEnough ? one.building : [one.building, born(one.bornIn)].filter(Boolean).join(' ')
}
