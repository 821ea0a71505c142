/** Lets the key that classifies a report also accept the words in its `SummaryForm`. */
import type { InjectionKey, ShallowRef } from 'vue'
import { draftName, saveDraft } from '../../forms/draftStorage'

export interface Hearing {
  /** Return whether a transcript has not been on the screen long enough to be read. */
  isUnseen(): boolean
  bringIntoView(): void
  /** Return what the recordings say, or '' if they must stay unheard. */
  words(): string
}

/** Holds the form of the open report. */
export const HEARING: InjectionKey<ShallowRef<Hearing | undefined> | null> = Symbol()

export const summaryDraft = (caseId: string): string => `heard ${caseId}`

/** Delete the summary's draft. It is kept until the decision is accepted, so that an undo loses no correction. */
export const deleteSummaryDraft = (caseId: string): Promise<void> => saveDraft(draftName(summaryDraft(caseId)))
