interface Candidate {
  name: string
  building: string
  bornIn: number
}

/** Return a note that distinguishes a candidate from namesakes: the building, and the birth year if needed. */
export function namesakeNote(
  candidate: Candidate,
  candidates: Candidate[],
  formatBirthYear: (year: number) => string,
): string {
  const namesakes = candidates.filter(each => each !== candidate && each.name === candidate.name)
  if (!namesakes.length) return ''
  const isBuildingUnique = candidate.building && namesakes.every(each => each.building !== candidate.building)
  return isBuildingUnique
    ? candidate.building
    : [candidate.building, formatBirthYear(candidate.bornIn)].filter(Boolean).join(' ')
}
