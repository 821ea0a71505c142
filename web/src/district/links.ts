import { hasRole } from '../session/session'

// The addresses of the register's pages. They hold codes and ids only, never a name.

export const REGISTER_PATH = '/people'

export const personLink = (id: string): string => `${REGISTER_PATH}#${id}`

export const householdLink = (code: string): string => `${REGISTER_PATH}#${code}`

/** A doorway's code leads to its building. */
export const buildingLink = (code: string): string => `${REGISTER_PATH}#${code}`

/** Return whether the user has the pages of people, households and buildings. */
export const mayOpenHomes = (): boolean => ['clerk', 'committee', 'dispatcher', 'inspector'].some(hasRole)
