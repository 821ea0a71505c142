/** The category 民事代办: a resident asks for an errand by a report, which gives it an owner and a time limit. */
export const ERRAND_CATEGORY = '1201'
