export const COMMUNITY_DEPARTMENT = 'COM'

/** Return the department's code, or the community's own code if a community does the work. */
export const dutyUnitCode = (department: string, community: string | null | undefined): string =>
  department === COMMUNITY_DEPARTMENT ? (community ?? '') : department
