import { shallowRef, type InjectionKey } from 'vue'
import { url, type Query, type Url } from '../api/routes'

export type CaseListUrl = Url<'/cases' | '/figures/cases' | '/figures/overview/cases'>

/** A number that somebody has opened: what it says, how it is counted, and where its cases are. */
export interface FigureDetails {
  title: string
  formula: string
  path: CaseListUrl
}

export const openFigure = shallowRef<FigureDetails | null>(null)

/** Provided by a wall, which nobody touches. */
export const WITHOUT_CONTROLS: InjectionKey<boolean> = Symbol('without controls')

/** The cases behind a number of now. */
export const casesNow = (query: Query<'/figures/overview/cases'>): CaseListUrl => url('/figures/overview/cases', query)

/** The cases behind a rate. */
export const casesOf = (query: Query<'/figures/cases'>): CaseListUrl => url('/figures/cases', query)
