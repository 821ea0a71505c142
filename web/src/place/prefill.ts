import { navigate } from '../router/router'

let waiting: { to: string; fields: object } | null = null

/** Open a form with some fields filled in. They stay out of the address, and last through a sign-in. */
export function navigateWithPrefill(to: string, fields: object): void {
  waiting = { to, fields }
  navigate(to)
}

/** Return the fields that this page was opened with, once. */
export function prefilled(): object {
  const found = waiting?.to === location.pathname ? waiting.fields : {}
  waiting = null
  return found
}
