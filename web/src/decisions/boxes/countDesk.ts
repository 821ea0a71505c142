import { onScopeDispose, watch } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { BoxCount, BoxView, CountDesk, VoteView } from '../../api/types'
import { t } from './words'

/** Entries of a box are not pushed, and times pass that allow printing and counting. */
const POLL_MS = 3000
const CHANGING_STATES = ['noticed', 'open', 'closed', 'counting', 'preliminary', 'published']

const progressOf = (desk: CountDesk | null): string =>
  desk
    ? JSON.stringify([
        desk.edition,
        desk.may_enter,
        desk.may_recount,
        !!desk.preview,
        desk.items.map(each => each.stage),
      ])
    : ''

/** Load the boxes of a vote and keep them current. `onProgress` is called when the vote itself may have changed. */
export function useCountDesk(vote: () => VoteView, onProgress: () => void) {
  const query = useQuery(() => url('/votes/{vote_id}/boxes/desk', { vote_id: vote().vote_id }))
  const timer = setInterval(() => {
    if (!document.hidden && CHANGING_STATES.includes(vote().state)) void query.refresh()
  }, POLL_MS)
  onScopeDispose(() => clearInterval(timer))
  watch(() => vote().version, query.refresh)
  watch(
    () => progressOf(query.data.value),
    (_, before) => before && onProgress(),
  )
  return query
}

/** Return whether nobody has ever counted a box: one that awaits its recount is sealed, too. */
export const isUnopened = ({ stage, replaced }: BoxCount): boolean => stage === 'sealed' && !replaced?.length

/** Return the other boxes that nobody has entered, into which this one could be mixed. */
export const otherSealedBoxes = ({ items }: CountDesk, box: BoxCount): BoxCount[] =>
  items.filter(({ number, stage }) => number !== box.number && stage === 'sealed')

export const boxName = (boxes: BoxView[], number: number): string =>
  boxes.find(each => each.number === number)?.name ?? ''

export const describeStage = ({ stage }: BoxView, isRecounted: boolean): string =>
  stage === 'sealed' && isRecounted ? t.awaitsRecount : t.stages[stage]

/** Return the name of a box with those of the boxes that were mixed into it. */
export const sheetName = (boxes: BoxView[], box: BoxView): string =>
  t.list([box, ...boxes.filter(each => each.mixed_into === box.number)].map(({ name }) => name))
