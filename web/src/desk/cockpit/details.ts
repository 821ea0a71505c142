import type { InjectionKey } from 'vue'
import { tableAddress, type GivenFilters } from '../cases/address'

/** Provided by a wall, which nobody touches. */
export const WITHOUT_CONTROLS: InjectionKey<boolean> = Symbol('without controls')

/** Return the table's address for the cases behind a number of now: those at a step, or else the open ones. */
export const casesNow = (filters: GivenFilters): string =>
  tableAddress({ ...filters, open: (!filters.step && !filters.due) || undefined, sort: 'due' })

/** Return the table's address for the cases behind a rate. */
export const casesOf = (filters: GivenFilters & { figure: string }): string => tableAddress(filters)
