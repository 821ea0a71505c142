import { effectScope, shallowRef, watch } from 'vue'

/** The number of files being processed. A form that is sent meanwhile would leave them out. */
export const filesInProgress = shallowRef(0)

/** Resolve when the count next reaches zero, even if the calling component is unmounted. */
export function filesFinished(): Promise<void> {
  const scope = effectScope(true)
  return new Promise<void>(resolve => {
    scope.run(() =>
      watch(filesInProgress, count => {
        if (!count) resolve()
      }),
    )
  }).finally(() => scope.stop())
}
