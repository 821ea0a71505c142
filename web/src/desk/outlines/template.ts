import SAMPLE from './template.json'

/** The address of a sample for the survey bureau: a community and one of its grids. */
export const TEMPLATE = `data:application/geo+json,${encodeURIComponent(JSON.stringify(SAMPLE))}`
