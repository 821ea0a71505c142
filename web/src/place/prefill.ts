import { navigate } from '../router/router'

let pendingPrefill: { to: string; fields: object } | null = null

/** Open a form with prefilled fields. They stay out of the URL and survive signing in. */
export function navigateWithPrefill(to: string, fields: object): void {
  pendingPrefill = { to, fields }
  navigate(to)
}

/** Return the fields that this page was opened with, once. */
export function consumePrefill(): object {
  const fields = pendingPrefill?.to === location.pathname ? pendingPrefill.fields : {}
  pendingPrefill = null
  return fields
}
