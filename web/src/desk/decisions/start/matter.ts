import type { SubjectView } from '../../../api/types'

/** What is to be decided, and the places whose people it concerns. The community alone means everybody. */
export interface Matter {
  title: string
  text: string
  subject: string
  places: string[]
  topic_id?: string
}

export const PROCEDURES = [
  'consultation',
  'small_hearing',
  'hearing',
  'vote',
  'assembly',
  'election',
  'topic',
  'draft',
] as const
export type Procedure = (typeof PROCEDURES)[number]

/** An extra option in the list of subjects. The server has no such subject. */
export const ELECTION = 'election'
/** Listed subjects that the neighbours of one courtyard can settle by agreement. */
const COURTYARD_SUBJECTS = ['animals', 'public_space', 'parking']

/** The facts about a matter that determine which procedures suit it. */
interface Circumstances {
  /** `hearing`: it needs a hearing first. `of_owners`: only the property owners may decide it. */
  subject: Pick<SubjectView, 'code' | 'hearing' | 'of_owners'>
  /** Whether it concerns the whole community. */
  isEverybody: boolean
  /** Whether its topic has had a hearing. */
  isHeard: boolean
}

export function suggestProcedure({ subject, isEverybody, isHeard }: Circumstances): Procedure {
  if (subject.code === ELECTION) return 'election'
  const isCourtyardMatter = !isEverybody && COURTYARD_SUBJECTS.includes(subject.code)
  if (subject.hearing && !isHeard) return isCourtyardMatter ? 'small_hearing' : 'hearing'
  if (subject.of_owners) return 'vote'
  if (isEverybody) return 'assembly'
  return subject.hearing || subject.code === 'pact' ? 'vote' : 'consultation'
}

/** Return why a procedure cannot be used for a matter, if there is a reason. */
export function findObstacle(
  procedure: Procedure,
  { subject, isHeard }: Circumstances,
): 'hearingFirst' | 'ownersOnly' | 'noHearing' | 'notElection' | undefined {
  if (subject.code === ELECTION) return procedure === 'election' ? undefined : 'notElection'
  if (procedure === 'hearing' && (!subject.hearing || isHeard)) return 'noHearing'
  if (procedure === 'assembly' && subject.of_owners) return 'ownersOnly'
  if (['vote', 'assembly'].includes(procedure) && subject.hearing && !isHeard) return 'hearingFirst'
  return undefined
}

/** Return a question followed by its background, for a ballot or an agenda item, which have only one text. */
export const withBackground = (question: string, background = ''): string =>
  [...new Set([question.trim(), background.trim()])].filter(Boolean).join('\n')

export interface PlaceSelection {
  isEverybody: boolean
  /** Codes of grids and buildings, and names of estates. */
  keys: string[]
  /** The selected doorways by building. With none, the whole building is meant. */
  doorways: Record<string, string[]>
}

export const emptySelection = (): PlaceSelection => ({ isEverybody: false, keys: [], doorways: {} })
