import { inject, ref, type InjectionKey, type Ref } from 'vue'
import type { CaseAbsence, CaseView } from '../../api/types'

/** The persons of the page's case who have died or left, as far as the user may know. */
export const ABSENCES: InjectionKey<Readonly<Ref<CaseAbsence[]>>> = Symbol()

export const useAbsences = (): Readonly<Ref<CaseAbsence[]>> => inject(ABSENCES, ref([]))

/** Return whether the reporter can be rung. Among several parties, only the server knows who reported. */
export const mayRing = (view: CaseView | null): boolean =>
  !view?.absences?.some(
    ({ part, cause }) => !['party', 'mediator'].includes(part) && ['deceased', 'deleted'].includes(cause),
  )
