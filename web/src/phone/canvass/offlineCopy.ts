import type { CanvassTargetView, RunningCanvasses } from '../../api/types'

/** Keep a home's report on the phone only until the visit. It is needed at the door, where there may be no network. */
const keepUntilVisited = ({ report, result }: CanvassTargetView) =>
  report && result && result !== 'not_home' && { report: { ...report, text: null } }

/** Remove care needs and the notes about people and doors from the copy that a phone keeps. */
export const redactCanvasses = ({ items }: RunningCanvasses): Promise<RunningCanvasses> =>
  Promise.resolve({
    items: items.map(canvass => ({
      ...canvass,
      targets: canvass.targets.map(target =>
        target.premises
          ? target
          : {
              ...target,
              ...keepUntilVisited(target),
              needs: [],
              answers: target.answers.map(each => ({ ...each, note: '' })),
            },
      ),
    })),
  })
