import type { InjectionKey } from 'vue'
import { caseTableUrl, type PartialFilters } from '../cases/address'
import { filterByOwnArea, ownArea } from './area'

export const TABLES_PATH = '/cockpit/tables'

/** True inside the wall display, which has no links or controls. */
export const IS_WALL: InjectionKey<boolean> = Symbol('wall')

/** Return the case table's URL for a live count. Without a `step` or `due` filter, it lists open cases. */
export const currentCasesUrl = (filters: PartialFilters): string =>
  caseTableUrl({
    ...filterByOwnArea(),
    ...filters,
    open: (!filters.step && !filters.due) || undefined,
    sort: 'due',
  })

export const figureCasesUrl = (filters: PartialFilters & { figure: string }): string =>
  caseTableUrl({ ...ownArea(), ...filters })
